# States the impact that the metrics of the clients show, or else those of the ingress.
failed() { echo "(1 - (sum(rate($1_bucket{$2,$3,le=~\"1|1.0\"}[1m])) or vector(0)) / (sum(rate($1_count{$2}[1m])) > 0))"; }
clients=$(failed http_client_request_duration_seconds 'job="client"' 'error_type=""')
ingress=$(failed nginx_ingress_controller_request_duration_seconds 'host!=""' 'status!~"[45].."')

# Requests that never reach the ingress are missing from its traffic.
traffic='sum(rate(nginx_ingress_controller_requests[1m]))'
missing="(1 - ($traffic or vector(0)) / max_over_time($traffic[15m:30s]) > 0.5)"

bad="($clients or $missing or $ingress)"
case $(promql "($bad > bool 0.0144) + ($bad >= bool 0.5)") in
  *'=> 0'*) impact=none ;;
  *'=> 1'*) impact=partial ;;
  *'=> 2'*) impact=major ;;
esac
status-update --impact $impact --status investigating --next 10m 'We are looking into it.'
