name: unfinished-deploy
teaches: "a rollout that somebody forgot: nothing fails, and half an hour later an alert tells that two versions are left"
description: >
  One of four stores gets a new release, and nobody goes on. The two releases understand each other, so
  that users notice nothing: only who counts versions does. The alert VersionSkew waits for half an hour,
  in which every rollout should end, and its remedy is to finish it.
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
  - { measure: write-availability, comparator: at-least, value: 99.9%, comment: users notice nothing }
  - { measure: versions, comparator: equal, value: 2, start: 5m, end: 39m }
  - { alert: VersionSkew, comparator: equal, value: 0, end: 31m, comment: every rollout takes a while }
  - { alert: VersionSkew, start: 31m, end: 40m }
  - { measure: versions, comparator: equal, value: 1 }
  - { invariant: acknowledged-writes }
