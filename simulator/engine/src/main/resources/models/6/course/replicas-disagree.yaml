name: replicas-disagree
description: The replicas of a store give different answers. Make them agree.
start: 2026-11-23T05:50:00Z
duration: 3m

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client }

hosts:
  default: { disk: 10GiB }

store:
  byzantine: { masking: 1 }
  keyspaces:
    - { name: ledger, versioning: hlc, replicas: 3, writeQuorum: 3, readQuorum: 2 }

workloads:
  - name: ledger
    target: store
    open: { rate: 4/s, sessions: 20 }
    keys: { keyspace: ledger, count: 10 }
    mix: { quorum: 3, write: 1 }
    start: 5s

timeline:
  - id: values
    cause: values
    at: [40s, 90s]
    fault: chaos node lie --what value --probability 80% --nodes 1
  - id: firewall
    cause: firewall
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes 1/role:store
  - id: qdisc
    cause: qdisc
    at: [40s, 90s]
    fault: chaos network partition --cause qdisc --nodes 1/role:store
  - id: frozen
    cause: frozen
    at: [40s, 90s]
    fault: chaos node pause --nodes 1/role:store
  - id: switch
    cause: switch
    at: [40s, 90s]
    fault: chaos network partition --cause switch --nodes 1/role:store
  - id: full-disk
    cause: full-disk
    at: [40s, 90s]
    fault: chaos host log-growth --rate 1GiB/s --nodes 1/role:store

drill:
  level: 3
  title: The replicas disagree
  briefing: >
    You are on call for a five-node store that runs on Kubernetes and is operated with `nodetool`.
    Each row of its ledger has three replicas, and a write needs all of them. Wait for the page,
    then get the same correct data onto every replica, with all five nodes in service.
  runbook: store-rebuild
  pages: [StoreNodeContradicted, WriteQuorumFailures]
  missingAlerts: [HostDiskFull, StoreFlushFailing]
  perJobAlerts: true
  debrief: >
    Replicas differ because one has missed writes, or because it returns wrong data. Only the second
    needs a new volume, and only then do its peers count accusations. In both cases, `nodetool
    repair` confirms that the replicas agree again.
  causes:
    - name: values
      debrief: >
        One node returned values that the other two replicas contradicted; the nodes that logged the
        errors were the healthy ones. They could not quarantine it, because a write needs every
        replica, and a restart would have kept the corrupt volume. The node needed an empty volume,
        which its peers then filled.
    - name: firewall
      debrief: >
        Firewall rules on one node cut it off from its peers, so it missed writes that they had
        stored. `iptables -S` listed the rules. Its data was old, but not corrupt.
    - name: qdisc
      debrief: >
        A netem qdisc cut one node off from its peers, so it missed writes that they had stored. `tc
        qdisc show` listed the qdisc. Its data was old, but not corrupt.
    - name: frozen
      debrief: >
        The process of one node was stopped by a signal, so it missed writes that its peers had
        stored. `ps` showed the state T, and SIGCONT resumed it.
    - name: switch
      debrief: >
        A switch cut one node off from its peers, so it missed writes that they had stored. Its host
        was clean and `ping` lost every packet, so the repair needed the network team.
    - name: full-disk
      debrief: >
        An agent's log filled the root filesystem, so one node stayed up but stored no writes. `df
        -h` and `du` led to the file, and `lsof` to its writer, which had to be stopped first.
