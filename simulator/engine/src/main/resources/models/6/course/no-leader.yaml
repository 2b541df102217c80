name: no-leader
description: An etcd member runs but has no leader. Bring it back.
start: 2026-11-05T09:40:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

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
    fault: chaos network partition --cause firewall --nodes 1/role:etcd
  - id: qdisc
    cause: qdisc
    at: [40s, 90s]
    fault: chaos network partition --cause qdisc --nodes 1/role:etcd
  - id: switch
    cause: switch
    at: [40s, 90s]
    fault: chaos network partition --cause switch --nodes 1/role:etcd
  - id: peer-firewall
    cause: peer-firewall
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes 2/role:etcd
  - id: cable
    cause: cable
    at: [40s, 90s]
    fault: chaos host nic-errors --probability 90% --nodes 1/role:etcd

drill:
  level: 2
  title: A running member has no leader
  briefing: >
    You are on call for a three-member etcd cluster. Several teams had changes scheduled for this
    morning. You have root on the etcd hosts; the network team runs everything between them. Wait
    for the page, then get every member to follow the leader again.
  runbook: no-leader
  pages: [MemberWithoutLeader, WriteQuorumFailures, RequestsUnanswered, MessageLossElevated]
  missingAlerts: [HostNetworkErrors]
  perJobAlerts: true
  debrief: >
    A member that is scraped but has no leader cannot reach its peers. Restarting it does not help.
    Work outward: its firewall, its queueing discipline and its interface, then the hosts of its
    peers, and only then the network. Each has its own tool, and none of them undoes another.
  causes:
    - name: firewall
      debrief: >
        Firewall rules on the member's host dropped the traffic of its peers. `iptables -S` listed
        them. Deleting the rules restored the member.
    - name: qdisc
      debrief: >
        A netem qdisc on the member's interface dropped every packet to its peers. The firewall was
        clean, and `tc qdisc show` listed the qdisc. `tc qdisc del` removed it.
    - name: switch
      debrief: >
        A switch dropped the traffic between the member and its peers. The firewall and the qdisc
        were clean, but `ping` to a peer lost every packet. That is the evidence that the network
        team needs.
    - name: peer-firewall
      debrief: >
        The member's own host was clean, but firewall rules on both of its peers dropped its
        traffic. Only `iptables -S` on a peer showed them. The network team would have found
        nothing.
    - name: cable
      debrief: >
        A damaged link lost most frames of one host. `ip -s link` and
        `node_network_transmit_errs_total` counted them as interface errors, which a firewall or a
        switch does not cause. `ethtool -r` renegotiated the link.
