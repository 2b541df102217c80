# Fragments that all dashboards can use. DashboardFile describes the format.
fragments:
  mustBeZero: warn above 0, page 0
  alertAboveZero: warn above 0, alert 0

  # Clocks. Each is compared with the scrape time, because the offset that the kernel reports is
  # capped at half a second.
  skew(time): ($time - timestamp($time))
  fromMedian(time): $skew($time) - scalar(quantile(0.5, $skew($time)))
  offset: $fromMedian(node_time_seconds)
  maxOffset: max(abs($offset))
  # Includes the current value, which the steps of a subquery omit.
  dailyMax(query): max_over_time(($query)[24h:1m]) > $query or $query
  offsetLimits: warn beyond 0.1, alert 0.2, page 0.5
  hlcLimits: warn above 0.1, page 0.5

  # Calls. The parameter `aggregate` is either `sum` or `$sumByPath`.
  sumByPath: "sum by (service, destination) "
  # The fraction of attempts with an outcome, which is a regular expression.
  outcomeShare(outcome; window): |-
    $sumByPath(rate(request_outcomes_total{outcome=~"$outcome"}[$window]))
      / $sumByPath(rate(request_outcomes_total[$window]))
  # The fraction of requests without a response.
  lost(aggregate): |-
    clamp_min(1 - $aggregate(rate(messages_received_total[5m]))
      / $aggregate(rate(messages_sent_total[5m])), 0)
  # Responses, capped by the attempts that did not time out, because a late response is received too.
  withinTimeout(aggregate): |-
    clamp(($aggregate(increase(messages_sent_total[1h]) - increase(request_timeouts_total[1h]))
      < $aggregate(increase(messages_received_total[1h]))
      or $aggregate(increase(messages_received_total[1h])))
    / $aggregate(increase(messages_sent_total[1h])), 0, 1)
  lossLimits: warn above 0.001, page 0.01
  successLimits: warn below 0.95, page 0.7

  # The requests of the worst layer as a multiple of its first attempts. An earlier rate is no
  # baseline, because a sustained storm becomes its own.
  retryMultiplier(range): |-
    max(sum by (layer) (rate(requests_total$range))
      / (sum by (layer) (rate(requests_total{retry="false"}$range)) > 0))
  # Above this multiplier, more than half of the requests are retries.
  stormMultiplier: 2
  multiplierLimits: warn above 1.25, alert 1.5, page $stormMultiplier

  # Replication.
  lags: mysql_slave_lag_seconds or store_replication_lag_seconds
  conflicts: sum(increase(conflicts_total[24h]))
  manualMerges: sum(increase(conflicts_manual_total[24h]))

  # Applications. The label `app` is the instance without its port and its number or pod suffix.
  # $podSuffix is ChangeMarkers.POD_SUFFIX.
  withApp(query): |-
    label_replace($query,
      "app", "$1", "instance", "(.+?)(-[0-9]+|$podSuffix)?(:.*)?")
  appSum(labels; query): sum by ($labels) ($withApp($query))
  # Matches one part, such as `count`, of the request histograms of servers and ingresses.
  served(part): __name__=~"http_server_request_duration_seconds_$part|nginx_ingress_controller_request_duration_seconds_$part"
  # Is 0 if the part has no series.
  ratio(part; whole): |-
    ($part
      or 0 * $whole)
    / $whole
  probeSuccess: avg by (instance) (avg_over_time(probe_success[1m]))
