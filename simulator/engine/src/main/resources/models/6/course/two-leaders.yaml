name: two-leaders
description: Two etcd members report being leader. Get back to one.
start: 2026-11-13T03:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus: { checkQuorum: false }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: firewall
    cause: firewall
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes leader
  - id: switch
    cause: switch
    at: [40s, 90s]
    fault: chaos network partition --cause switch --nodes leader
  - id: qdisc
    cause: qdisc
    at: [40s, 90s]
    fault: chaos network partition --cause qdisc --nodes leader
  - id: peer-firewall
    cause: peer-firewall
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes followers

drill:
  level: 2
  title: Two members claim to lead
  briefing: >
    You are on call for a three-member etcd cluster that runs with CheckQuorum disabled. You have
    root on its hosts; the network team runs everything between them. Wait for the page, then get
    all members to follow one leader without losing a write.
  runbook: multiple-leaders
  pages:
    - SplitBrainActive
    - MemberWithoutLeader
    - WriteQuorumFailures
    - RequestsUnanswered
    - MessageLossElevated
  perJobAlerts: true
  debrief: >
    Two leaders in different terms are not a split brain: the one with the lower term has no quorum
    and commits nothing. Its clients time out, so stopping it helps them. The incident is over only
    when it can reach its peers again.
  causes:
    - name: firewall
      debrief: >
        Firewall rules on the leader's host cut it off from its peers, which elected a new leader.
        The old one stepped down as soon as the rules were deleted and it saw the higher term.
    - name: switch
      debrief: >
        A switch cut the leader off from its peers, which elected a new leader. Nothing on the host
        was wrong, so the repair needed the network team.
    - name: qdisc
      debrief: >
        A netem qdisc on the leader's interface cut it off from its peers, which elected a new
        leader. The firewall was clean, and `tc qdisc show` listed the qdisc.
    - name: peer-firewall
      debrief: >
        The old leader's own host was clean, but firewall rules on both of its peers dropped its
        traffic. Only `iptables -S` on a peer showed them. The network team would have found
        nothing.
