name: two-clusters
description: Both regions accept writes that the other cannot see. Merge them.
start: 2026-11-16T09:00:00Z
duration: 3m

topology:
  regions: [eu-west, us-east]
  nodes:
    - { role: etcd, count: 3, version: 3.5.17, regions: [eu-west] }
    - { role: etcd, count: 2, version: 3.5.17, regions: [us-east] }
    - { role: client, count: 1, regions: [eu-west] }
    - { role: client, count: 1, regions: [us-east] }

links:
  betweenRegions:
    - { from: eu-west, to: us-east, latency: 40ms }

consensus: { dataOwnership: true }

workloads:
  - name: west
    target: consensus
    region: eu-west
    open: { rate: 1/s, sessions: 10 }
    keys: { prefix: west-, count: 5000 }
    mix: { linearizable: 1, write: 1 }
    route: nearest-region
    start: 5s
  - name: east
    target: consensus
    region: us-east
    open: { rate: 1/s, sessions: 10 }
    keys: { prefix: east-, count: 5000 }
    mix: { linearizable: 1, write: 1 }
    route: nearest-region
    start: 70s

timeline:
  - id: mistake
    at: 65s
    fault: chaos raft promote --nodes etcd-3,etcd-4 --force
  - id: firewall
    cause: firewall
    at: [40s, 50s]
    fault: chaos network partition --cause firewall --nodes etcd-3,etcd-4
  - id: switch
    cause: switch
    at: [40s, 50s]
    fault: chaos network partition --cause switch --nodes etcd-3,etcd-4
  - id: qdisc
    cause: qdisc
    at: [40s, 50s]
    fault: chaos network partition --cause qdisc --nodes etcd-3,etcd-4
  - id: west-firewall
    cause: west-firewall
    at: [40s, 50s]
    fault: chaos network partition --cause firewall --nodes etcd-0,etcd-1,etcd-2
  - id: west-qdisc
    cause: west-qdisc
    at: [40s, 50s]
    fault: chaos network partition --cause qdisc --nodes etcd-0,etcd-1,etcd-2

drill:
  level: 3
  title: The regions disagree
  briefing: >
    You are on call for a five-member etcd cluster: etcd-0 to etcd-2 in eu-west, and etcd-3 and
    etcd-4 in us-east. Clients use their own region, and write keys with the prefix west- or east-.
    Each region has its own operators. Wait for the page, then restore one cluster of five members
    that has every acknowledged write.
  runbook: two-clusters
  pages:
    - MemberWithoutLeader
    - SplitBrainActive
    - WriteQuorumFailures
    - RequestsUnanswered
    - MessageLossElevated
  debrief: >
    An operator in us-east answered the partition by forcing the two members there into a new
    cluster. From then on both sides acknowledged writes, and repairing the network could not merge
    them. Freeze writes first, copy the minority's keys to the majority, and only then erase the
    minority and add its members again.
  causes:
    - name: firewall
      debrief: >
        Firewall rules on the us-east hosts cut them off from eu-west. `iptables -S` listed the
        rules on both hosts.
    - name: switch
      debrief: >
        The network between the regions failed. The hosts were clean, so the repair needed the
        network team, and the ticket set the pace of the recovery.
    - name: qdisc
      debrief: >
        A netem qdisc on each us-east host cut it off from eu-west. The firewalls were clean, and
        `tc qdisc show` listed the qdiscs.
    - name: west-firewall
      debrief: >
        The us-east hosts were clean. Firewall rules on all three eu-west hosts dropped their
        traffic, as `iptables -S` there showed.
    - name: west-qdisc
      debrief: >
        The us-east hosts were clean, and so were all firewalls. A netem qdisc on each eu-west host
        dropped its traffic to us-east, as `tc qdisc show` there showed.

# The split brain violates these invariants, which must not stop the drill.
expect:
  - { invariant: committed-agreement, verdict: open }
  - { invariant: linearizability, verdict: open }
  - { invariant: acknowledged-writes, verdict: open }
  - { invariant: leader-completeness, verdict: open }
  - { invariant: one-leader-per-term, verdict: open }
  - { invariant: log-matching, verdict: open }
  - { invariant: commit-monotone, verdict: open }
