name: replica-lag-injection
teaches: "ten seconds of lag on two of three replicas violates read-your-writes and shows in the reported lag"
description: >
  Two of three read replicas lag by ten seconds. Sessions write to the primary and read from the
  nearest replica, which violates read-your-writes. The replicas report the lag, as with
  SOURCE_DELAY.
start: 2026-11-01T09:00:00Z
duration: 150s

topology:
  regions: [us-east, us-west, eu-west]
  nodes:
    - { role: mysql, count: 4, regions: [us-east, us-east, us-west, eu-west], version: 8.0.36 }
    - { role: client, count: 3, regions: [us-east, us-west, eu-west] }

links:
  default: { latency: 500us }
  betweenRegions:
    - { from: us-east, to: us-west, latency: { mean: 35ms, jitter: 2ms, distribution: normal } }
    - { from: us-east, to: eu-west, latency: { mean: 40ms, jitter: 2ms, distribution: normal } }
    - { from: us-west, to: eu-west, latency: { mean: 70ms, jitter: 3ms, distribution: normal } }

workloads:
  - name: profiles
    target: replicas
    open: { rate: 100/s, sessions: 30 }
    keys: { count: 100 }
    mix: { one: 80, write: 20 }
    route: nearest-region
    stop: 140s

timeline:
  - at: [30s, 35s]
    for: 60s
    fault: chaos throttle replication --latency 10s --replicas 2

drill:
  detection: true
  debrief: >
    Two replicas applied transactions ten seconds late for a minute. No request failed, but reads
    from those replicas were stale. `SHOW REPLICA STATUS` shows the delay.
  hints:
    - where: "check the lag of each replica: promql mysql_slave_status_seconds_behind_master"
      what: "some replicas apply transactions ten seconds late"

expect:
  - measure: stale-read-share
    comparator: at-most
    value: 1%
    end: 30s
    comment: sessions rarely read before their write has replicated
  - measure: stale-read-share
    comparator: at-least
    value: 3%
    start: 40s
    end: 90s
    comment: read-your-writes failures spike
  - measure: replica-lag-max
    comparator: at-least
    value: 9500ms
    start: 30s
    end: 100s
  - measure: reported-lag-max
    comparator: at-least
    value: 9s
    start: 30s
    end: 100s
    comment: delayed replicas report their lag
  - measure: replica-lag-max
    comparator: at-most
    value: 1s
    start: 105s
    comment: all replicas catch up after the throttle is cleared
  - measure: diverged-replicas
    comparator: equal
    value: 0
    comment: lag does not cause divergence
  - invariant: read-your-writes
    verdict: violated
  - invariant: acknowledged-writes
