name: bad-night
description: More than one thing fails tonight. Find and repair them all.
start: 2026-11-17T02:00:00Z
duration: 7m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.5.17 }
    - { role: store, count: 5, version: v2.1.0 }
    - { role: client }

store:
  byzantine: { masking: 1 }
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2 }
    # Its writes need every replica, so the peers cannot quarantine a node by themselves.
    - { name: prices, versioning: vector-clock, replicas: 3, writeQuorum: 3, readQuorum: 2 }
  versions:
    - { version: v2.1.0, rowHash: murmur3 }
    - { version: v2.2.0, rowHash: xxhash64 }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s
  - name: carts
    target: store
    open: { rate: 4/s, sessions: 12 }
    keys: { keyspace: carts, count: 50 }
    mix: { quorum: 60, write: 40 }
    requests: { retries: 1, backoff: 50ms }

timeline:
  - { id: clock, at: [120s, 135s], fault: chaos time jump --by +2h --nodes 1/role:store }
  - { id: versions, at: [190s, 205s], fault: chaos deploy --version mixed --ratio 50:50 }
  - { id: liar, at: [270s, 285s], fault: chaos node lie --probability 0.5 --nodes 1/role:store }
  - id: firewall
    cause: firewall
    at: [40s, 50s]
    fault: chaos network partition --cause firewall --nodes 2/role:etcd
  - id: qdisc
    cause: qdisc
    at: [40s, 50s]
    fault: chaos network partition --cause qdisc --nodes 2/role:etcd
  - id: switch
    cause: switch
    at: [40s, 50s]
    fault: chaos network partition --cause switch --nodes 2/role:etcd

drill:
  level: 3
  title: One page after another
  briefing: >
    You are on call for a five-member etcd cluster and a five-node store that holds shopping carts.
    It also holds prices, which rarely change but are written to every replica. The approved store
    release is v2.1.0, and the hosts run ntpd. Not every problem pages, and the first one may not be
    the last. Claim each fault when you find it, and repair them all.
  runbook: several-faults
  pages:
    - MemberWithoutLeader
    - ClockSkewHigh
    - StoreNodeContradicted
    - WriteQuorumFailures
    - RequestsUnanswered
    - MessageLossElevated
  perJobAlerts: true
  debrief: >
    Three more faults followed the partition. One host's clock jumped two hours, more than ntpd will
    correct. An unfinished rollout left the store on two releases. One store node returned corrupted
    values. Its peers could not quarantine it, because prices need every replica, so it needed an
    empty volume. The rollout does not page.

    The first explanation that fits is not always the only one. Check leaders, clocks, versions and
    data in turn, start slow repairs first, and repeat the round until it finds nothing.
  causes:
    - name: firewall
      debrief: >
        Firewall rules cut two etcd members off from the others. The majority kept serving, and the
        minority accepted no writes.
    - name: qdisc
      debrief: >
        A netem qdisc cut two etcd members off from the others. The majority kept serving, and the
        minority accepted no writes.
    - name: switch
      debrief: >
        A switch cut two etcd members off from the others. The majority kept serving. The ticket
        took minutes, during which the other faults needed attention.
