name: replica-lag-injection
teaches: "chaos menu 5: two of three read replicas fall ten seconds behind: read-your-writes failures spike, and the replicas say how late they are"
description: >
  The fifth line of the chaos menu. Two of three read replicas fall ten seconds behind their
  primary. Sessions write to the primary and read from the replica next to them: what they have just
  written is not there. The replicas themselves report the lag, as SOURCE_DELAY does.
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
  hints:
    - where: "ask each replica how far behind it is: promql mysql_slave_status_seconds_behind_master"
      what: "some replicas apply what they get ten seconds late"

expect:
  - measure: stale-read-share
    comparator: at-most
    value: 1%
    end: 30s
    comment: a write takes a link's time to a replica, and a session rarely reads sooner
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
    comment: a delayed replica says so
  - measure: replica-lag-max
    comparator: at-most
    value: 1s
    start: 105s
    comment: all catch up once the throttle is gone
  - measure: diverged-replicas
    comparator: equal
    value: 0
    comment: late is not different
  - invariant: read-your-writes
    verdict: violated
  - invariant: acknowledged-writes
