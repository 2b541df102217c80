# States the impact that the metrics of the clients show.
all='sum(rate(http_client_request_duration_seconds_count{job="client"}[1m]))'
good='sum(rate(http_client_request_duration_seconds_bucket{job="client",error_type="",le=~"1|1.0"}[1m]))'
bad="1 - ($good or vector(0)) / $all"
case $(promql "($bad > bool 0.0144) + ($bad >= bool 0.5)") in
  *'=> 0'*) impact=none ;;
  *'=> 1'*) impact=partial ;;
  *'=> 2'*) impact=major ;;
esac
status-update --impact $impact --status investigating --next 10m 'We are looking into it.'
