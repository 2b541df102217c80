name: etcd-recovery
duration: 260s
topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: etcd, version: 3.5.17, spare: true }
    - { role: client }
workloads:
  - name: config
    target: consensus
    open: { rate: 3/s, sessions: 5 }
    keys: { count: 10 }
    mix: { linearizable: 1, write: 1 }
    start: 3s
expect:
  - { invariant: acknowledged-writes, verdict: open }
  - { invariant: linearizability, verdict: open }
  - { invariant: read-your-writes, verdict: open }
  - { invariant: monotonic-reads, verdict: open }
  - { invariant: monotonic-writes, verdict: open }
  - { invariant: causality, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: committed-agreement, verdict: open }
