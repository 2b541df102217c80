# Finds the provider and the type of its errors, which decides who must act.
edge=$(promql 'topk(1, app_server_address_error_type:calls:rate2m{error_type!="", server_address=~"payments|reviews"})')
caller=$(echo "$edge" | grep -oP 'app="\K[a-z]+')
provider=$(echo "$edge" | grep -oP 'server_address="\K[a-z]+')
calls="sum(app_server_address_error_type:calls:rate2m{app=\"$caller\", server_address=\"$provider\"})"

case "$edge" in
  *'"dns"'*)
    escalate network --service $provider --evidence "lookups fail: $edge"
    claim dns $provider ;;
  *'"timeout"'*)
    kubectl set env deployment/$caller $(echo $provider | tr a-z A-Z)_TIMEOUT=200ms
    claim slow-service $provider
    escalate vendor --service $provider --evidence "calls time out: $edge" ;;
  *'"429"'*)
    if promql "$calls > 2 * sum(slo:requests:rate1m{app=\"$caller\"})" | grep '=>'; then
      kubectl rollout undo deployment/$caller
      claim bad-release $caller
    else
      escalate vendor --service $provider --evidence "429 at our usual rate: $edge"
      claim rate-limit $provider
    fi ;;
  *)
    escalate vendor --service $provider --evidence "calls fail: $edge"
    claim failing-service $provider ;;
esac
