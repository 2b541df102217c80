name: unfinished-deploy
teaches: "a stalled rollout of a compatible release causes no errors; an alert reports the version skew after 30 minutes"
description: >
  A stalled rollout leaves two versions running until an alert fires. One of four store nodes is
  upgraded. The releases are compatible, so users are unaffected. VersionSkew fires after 30
  minutes, and an operator completes the rollout.
duration: 45m

topology:
  nodes:
    - { role: store, count: 4, version: v2.1.0 }
    - { role: client }

store:
  keyspaces:
    - { name: carts, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }

workloads:
  - name: carts
    target: store
    open: { rate: 2/s, sessions: 4 }
    keys: { keyspace: carts, count: 100 }
    mix: { quorum: 50, write: 50 }
    requests: { retries: 1, backoff: 50ms }
    stop: 44m

timeline:
  - id: canary
    at: 2m
    fault: chaos deploy --version mixed --ratio 75:25
  - id: finish
    at: 40m
    fault: chaos deploy --version v2.2.0

expect:
  - { measure: write-availability, comparator: at-least, value: 99.9%, comment: users are unaffected }
  - { measure: versions, comparator: equal, value: 2, start: 5m, end: 39m }
  - { alert: VersionSkew, comparator: equal, value: 0, end: 31m, comment: allows for a normal rollout }
  - { alert: VersionSkew, start: 31m, end: 40m }
  - { measure: versions, comparator: equal, value: 1 }
  - { invariant: acknowledged-writes }
