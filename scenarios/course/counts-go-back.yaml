name: counts-go-back
description: Counts of sold tickets can go down, although a lock guards them. Stop the loss.
start: 2026-11-19T18:30:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client, count: 8 }

workloads:
  - name: tickets
    target: consensus
    closed: { sessions: 32 }
    keys: { prefix: sold-, count: 8 }
    update: { work: 800ms, conditional: false, lock: { ttl: 5s, timeout: 1m } }
    start: 5s

timeline:
  - id: pauses
    cause: pauses
    at: [40s, 90s]
    fault: chaos client stall --pause 12s --every 25s --nodes 1/role:client
  - id: packet-loss
    cause: packet-loss
    at: [40s, 90s]
    fault: chaos network loss --probability 33% --cause switch --nodes 1/role:client
  - id: latency
    cause: latency
    at: [40s, 90s]
    fault: chaos network delay --latency 1500ms --jitter 2s --distribution pareto --cause switch --nodes 1/role:client

drill:
  level: 2
  title: Counts that go back
  briefing: >
    You are on call for a ticket shop. Its eight clients count the sales of each show in the etcd
    keys `sold-0` to `sold-7`. A client takes the lock of a key, reads the count, and writes it back
    800 ms later. The box office has seen counts go down before. The clients share the settings
    of the deployment api-server (`kubectl set env`). Wait for the page, name the cause, and make
    sure that every confirmed sale stays counted.
  runbook: expired-locks
  pages: [LockLeasesExpiring, MessageLossElevated]
  diagnoses:
    - { cause: pauses, accept: [client-pauses, pause] }
  hints:
    - fault: pauses
      where: &clients compare the clients (promql 'increase(client_lock_leases_expired_total[5m])'), then ping the one that stands out from an etcd member, and read its log lines in the SQL table events
      what: a client process freezes for longer than its lease lasts (claim client-pauses)
    - fault: packet-loss
      where: *clients
      what: the link of a client loses so many packets that its renewals come too late (claim message-loss)
    - fault: latency
      where: *clients
      what: the link of a client is so slow at times that its renewals come too late (claim delay)
  debrief: >
    A lock with a lease ends when its holder falls silent, and etcd cannot tell a frozen holder from
    one behind a bad link. Neither notices in time, so its write can arrive late and replace the
    updates of all later holders. No error reveals that. A longer TTL only makes it rarer, because
    pauses and delays have no upper limit. With a fencing token, the store itself rejects the late
    write. A conditional write does so too, if the update has only one key. Counts that have gone
    back stay too low, and must be rebuilt from the orders.
  causes:
    - name: pauses
      debrief: >
        One client froze for 12 s at a time, as in a long garbage collection, and its leases last
        5 s. Only its `client_lock_leases_expired_total` rose, some of its scrapes failed,
        and its log showed locks that it had held for 12 s. Its machine answered every ping.
        etcd was healthy, so restarting it could not help. After `FENCING=on`, the
        client still froze, but the store rejected its late writes.
    - name: packet-loss
      debrief: >
        A switch port dropped a third of one client's packets. TCP waited longer before each
        retransmission, so renewals and writes arrived seconds late. The process never stopped, and
        `ping` from an etcd member showed the loss. Fencing protects the counts at once, but only
        the network team could repair the port.
    - name: latency
      debrief: >
        A congested switch port delayed one client's packets, some of them by more than the 5 s that
        its leases last. The process never stopped, and `ping` from an etcd member showed round
        trips of seconds. Fencing protects the counts at once, but only the network team could
        repair the port.
