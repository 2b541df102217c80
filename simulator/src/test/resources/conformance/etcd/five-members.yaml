name: five-members
duration: 10m
monitoring: { scrape_interval: 5s, evaluation_interval: 5s, promql_mode: 2, labels: { region: "" } }
topology:
  nodes: [{ role: etcd, count: 5, version: 3.4.23 }, { role: client }]
consensus: { backend: { quota: 2GiB, autoCompaction: 0s } }
workloads:
  - { name: app, target: consensus, open: { rate: 10/s }, keys: { count: 20 }, mix: { linearizable: 1, write: 1 }, start: 4s }
expect:
  - { invariant: committed-agreement, verdict: open }
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: commit-monotone, verdict: open }
  - { invariant: read-your-writes, verdict: open }
  - { invariant: monotonic-reads, verdict: open }
  - { invariant: monotonic-writes, verdict: open }
  - { invariant: causality, verdict: open }
