name: multiple-leaders-drill
teaches: "a leader that was cut off goes on leading: whoever compares terms ends the one with the lower term"
description: >
  The playbook's multiple leaders, for people to find. The members do not check whether their leader
  still reaches a majority, so that one that is cut off leads on in its old term while the others
  elect another. The cable is mended after a minute and a half.
start: 2026-11-01T03:00:00Z
duration: 4m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client, count: 2 }

consensus: { checkQuorum: false }

workloads:
  - name: config
    target: consensus
    open: { rate: 30/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 50, write: 50 }
    requests: { timeout: 3s }
    stop: 210s

timeline:
  - id: cut
    at: [30s, 60s]
    for: 90s
    fault: chaos network partition --nodes leader

drill:
  hints:
    - where: "ask every member who leads, and in which term: etcdctl endpoint status --cluster -w table"
      what: "a leader is cut off, and leads on in an old term"

expect:
  - { measure: leaders-at-once, comparator: equal, value: 2 }
  - { measure: minority-writes-succeeded, comparator: equal, value: 0 }
  - { invariant: linearizability }
  - { invariant: acknowledged-writes }
