# Alerts for a Pekko cluster, on Kamon's metrics. Each node reports its own view of the cluster.
groups:
- name: pekko
  interval: 15s
  rules:
  - alert: PekkoNodeDown
    expr: up{job="pekko"} == 0
    for: 2m
    labels: {severity: page, team: platform}
    annotations:
      summary: "The Pekko node {{ $labels.instance }} is down or frozen"
      remedy: check its unit; a frozen process must be killed, not resumed
  # With its defaults, the split brain resolver has removed an unreachable member within a minute.
  - alert: PekkoMembersUnreachable
    expr: max by (job) (pekko_cluster_members_unreachable_count) > 0
    for: 1m
    labels: {severity: page, team: platform}
    annotations:
      summary: "Members of {{ $labels.job }} stay unreachable, so their shards and singletons do not move"
      remedy: repair the network, or stop the nodes of one side and then down them
  # Within one cluster, no more nodes can be members than the largest view lists.
  - alert: PekkoSplitBrain
    expr: |
      count by (job) (pekko_cluster_members_total_count > 0)
      > max by (job) (pekko_cluster_members_total_count)
    for: 30s
    labels: {severity: page, team: platform}
    annotations:
      summary: "The nodes of {{ $labels.job }} form separate clusters, each with its own singletons"
      remedy: stop the nodes of the smaller cluster; clusters never merge
  - alert: PekkoNodeNotJoined
    expr: pekko_cluster_members_up_count == 0
    for: 1m
    labels: {severity: page, team: platform}
    annotations:
      summary: "{{ $labels.instance }} runs, but is in no working cluster"
      remedy: check that it can reach the seed nodes
  - alert: PekkoTooFewMembers
    expr: |
      (max by (job) (pekko_cluster_members_up_count) or 0 * count by (job) (up{job="pekko"}))
      <= count by (job) (up{job="pekko"}) / 2
    for: 1m
    labels: {severity: page, team: platform}
    annotations:
      summary: "Only {{ $value }} nodes of {{ $labels.job }} are up in one cluster, which is no majority"
      remedy: start the missing nodes, and check that they join
