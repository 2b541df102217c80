name: final-exam
description: The servers no longer agree on what is true. Find every reason, and repair it.
start: 2026-11-27T09:00:00Z
duration: 3m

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

# Every alert waits at least 30 s, so all faults have been scraped before the first page.
timeline:
  - { id: versions, at: [75s, 80s], fault: chaos deploy --version mixed --ratio 50:50 }
  - { id: liar, at: [70s, 75s], fault: chaos node lie --probability 0.5 --nodes 1/role:store }
  # Without its daemon, a clock stays wrong.
  - id: clocks
    at: [80s, 85s]
    nodes: 2/role:store
    fault: sudo systemctl stop ntp && sudo date -s '+5 minutes'
  - id: firewall
    cause: firewall
    at: [80s, 85s]
    fault: chaos network partition --cause firewall --nodes 2/role:etcd
  - id: qdisc
    cause: qdisc
    at: [80s, 85s]
    fault: chaos network partition --cause qdisc --nodes 2/role:etcd
  - id: switch
    cause: switch
    at: [80s, 85s]
    fault: chaos network partition --cause switch --nodes 2/role:etcd

drill:
  level: 3
  exam: true
  title: "Final exam: the truth crisis"
  briefing: >
    You are on call for a five-member etcd cluster and a five-node store of carts and prices. The
    approved store release is v2.1.0, and the hosts run ntpd. Four things will be wrong at the first
    page, and none of them heals by itself. To pass, claim and repair all four, without a hint and
    without erasing healthy data.

    From the page, gold, silver and bronze allow 2, 5 and 10 minutes for your first right claim that
    singles out the faulty nodes, and 10, 20 and 30 minutes for recovery. A claim about a whole
    cluster does not stop that clock. Gold also needs every acknowledged write to survive. Read the
    runbook before you type `wait`.
  runbook: several-faults
  pages:
    - MemberWithoutLeader
    - ClockSkewHigh
    - StoreNodeContradicted
    - WriteQuorumFailures
    - RequestsUnanswered
    - MessageLossElevated
  perJobAlerts: true
  hints:
    - fault: clocks
      where: "compare the clocks (promql 'node_time_seconds - timestamp(node_time_seconds)'), then check the time daemon of a wrong one (ssh NODE systemctl status ntp)"
      what: "fault class: ntp-stopped"
  debrief: >
    The other three members were 3 of 5, a majority, so they kept a leader and committed writes. The
    two could not, which is why the partition lost no data.

    Someone had stopped ntpd on two store hosts and set their clocks five minutes ahead. Vector
    clocks order the carts, so no write was lost; with last-write-wins, those hosts would have
    overwritten newer values. Restarting ntpd stepped the clocks back.

    An unfinished rollout left the store on two releases that hash rows differently. No page
    named it, and only `app_info` or the images of the pods showed it.

    One store node returned corrupted values, and its peers counted accusations against it. They
    could not quarantine it, because prices need every replica, so it needed an empty volume.

    One page can have several causes. Check leaders, clocks, versions and data before you repair
    anything, start the slowest repair first, and check all four again afterwards.
  causes:
    - name: firewall
      debrief: Firewall rules cut off two etcd members. `iptables -S` on their hosts listed the rules.
    - name: qdisc
      debrief: A netem qdisc cut off two etcd members. `tc qdisc show` on their hosts listed it.
    - name: switch
      debrief: A switch cut off two etcd members. Their hosts were clean, so the repair needed the network team.
