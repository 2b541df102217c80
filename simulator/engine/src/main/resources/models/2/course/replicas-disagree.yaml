name: replicas-disagree
description: The replicas of a store give different answers. Make them agree.
start: 2026-11-23T05:50:00Z
duration: 3m

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client }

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
  - id: hashes
    cause: hashes
    at: [40s, 90s]
    fault: chaos node lie --what digest --probability 100% --nodes 1

drill:
  level: 3
  title: The replicas disagree
  briefing: >
    You are on call for a five-node store that runs on Kubernetes and is operated with `nodetool`.
    Each row of its ledger has three replicas, and a write needs all of them. Wait for the page,
    then get the same correct data onto every replica, with all five nodes in service.
  runbook: store-rebuild
  pages: [StoreNodeContradicted, WriteQuorumFailures]
  debrief: >
    The peers detected the corrupt node but could not quarantine it, because a write needs every
    replica. Forcing the quarantine would have stopped those writes, and a restart would have kept
    the corrupt volume. The node needed an empty volume, which its peers then filled; a repair
    confirms that they have. The nodes that logged the errors were the healthy ones.
  causes:
    - name: values
      debrief: >
        One node returned values that the other two replicas contradicted. Reads outvoted it, so
        users saw nothing wrong, but a second failure would have left no majority.
    - name: hashes
      debrief: >
        One node sent hashes that did not match its rows. Reads were correct, and only the
        background comparison of the replicas noticed. That comparison could no longer be trusted
        to find missing writes.
