name: all-clocks-wrong
description: Every clock is off by the same amount. Correct them.
start: 2026-11-12T06:30:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

clocks:
  default:
    ntp: { daemon: chrony, minPoll: 8s, maxPoll: 8s, servers: [{ name: ntp-a }] }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: wrong-source
    cause: wrong-source
    at: [40s, 90s]
    fault: >
      chaos time source --name ntp-a --state wrong --error +10m &&
      chaos time restart --nodes all
  - id: stepped
    cause: stepped
    at: [40s, 90s]
    fault: chaos time jump --by +10m --nodes role:etcd
  - id: stopped
    cause: stopped
    at: [40s, 90s]
    fault: >
      chaos time ntp --state off --nodes role:etcd &&
      chaos time jump --by +10m --nodes role:etcd
  - id: unreachable
    cause: no-source
    at: [30s, 40s]
    fault: chaos time source --name ntp-a --state unreachable
  - id: no-source
    cause: no-source
    at: [40s, 90s]
    fault: chaos time jump --by +10m --nodes role:etcd

drill:
  level: 2
  title: Every clock is wrong
  briefing: >
    You are on call for a three-member etcd cluster whose hosts run chrony. They use the time server
    ntp-a. The network team runs it, and also ntp-b and ntp-c. Wait for the page, then correct every
    clock and keep it correct.
  runbook: time-source
  pages: [ClockSkewHigh]
  missingAlerts: [ClockNotSynchronised, ChronyDown, ChronyWithoutSource, TimeSourceUnreachable]
  debrief: >
    Clocks that agree with each other can still be wrong together. Compare the source with an
    independent server before you step anything. With three or more sources, chrony outvotes a wrong
    one by itself.
  causes:
    - name: wrong-source
      debrief: >
        The only time server was ten minutes ahead. A configuration run restarted chronyd, so every
        host stepped to that time while reporting that it was synchronized. Stepping the clocks
        could not help until the source was replaced, outvoted or repaired. A change with `chronyc`
        lasts only until the next restart, so make it in `chrony.conf` too.
    - name: stepped
      debrief: >
        A faulty configuration run set every clock ten minutes ahead. The time server was correct.
        chrony steps only at startup and slews 5 s a minute, so it would have needed two hours.
    - name: stopped
      debrief: >
        A faulty configuration run stopped chronyd on every host and set the clocks ten minutes
        ahead. The time server was correct. Starting the daemon stepped each clock and kept it
        correct.
    - name: no-source
      debrief: >
        Two things were wrong. The only time server had stopped answering, and then the clocks were
        set ten minutes ahead; an outage alone makes them drift by milliseconds. A restart of
        chronyd could not step them until it had a source again.
