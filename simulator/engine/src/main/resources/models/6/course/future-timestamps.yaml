name: future-timestamps
description: Records have timestamps in the future. Correct the clock.
start: 2026-11-06T03:00:00Z
duration: 3m

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client }

store:
  keyspaces:
    - { name: profiles, versioning: vector-clock }

workloads:
  - name: profiles
    target: store
    open: { rate: 2/s, sessions: 10 }
    keys: { keyspace: profiles, count: 50 }
    mix: { quorum: 1, write: 1 }

timeline:
  - id: set-by-hand
    cause: set-by-hand
    at: [40s, 90s]
    nodes: 1/role:store
    fault: sudo systemctl stop ntp && sudo date -s '+5 minutes'
  - id: large-jump
    cause: large-jump
    at: [40s, 90s]
    fault: chaos time jump --by +2h --nodes 1/role:store
  - id: oscillator
    cause: oscillator
    at: [40s, 90s]
    fault: chaos time drift --rate +4s/min --nodes 1/role:store
  - id: wrong-server
    cause: wrong-server
    at: [40s, 90s]
    fault: >
      chaos time ntp --state wrong --error +7m --nodes 1/role:store &&
      chaos time ntp --state sync --nodes 1/role:store

drill:
  level: 2
  title: Timestamps from the future
  briefing: >
    You are on call for a three-node store that holds user profiles. Its hosts run ntpd, and the
    network team runs their time servers. Profiles use vector clocks, so a wrong clock loses no
    writes, but audit records take their time from the host. Wait for the page, then make every
    clock correct and keep it that way.
  runbook: impossible-timestamps
  pages: [ClockSkewHigh]
  missingAlerts: [ClockNotSynchronised]
  perJobAlerts: true
  debrief: >
    Measure a clock against Prometheus, with `node_time_seconds - timestamp(node_time_seconds)`: the
    offset that the kernel reports is capped at 0.5 s. After a repair, measure twice. A clock that
    is correct now but has no working daemon will be wrong again.
  causes:
    - name: set-by-hand
      debrief: >
        Someone stopped ntpd and set the clock five minutes ahead. `systemctl status ntp` showed an
        inactive unit that had not failed. Stepping the clock back is half of the repair; the daemon
        must run again too.
    - name: large-jump
      debrief: >
        The clock jumped two hours ahead, as after a restore of a virtual machine. ntpd never
        corrects more than 1000 s, and exits once it trusts such an offset. It makes an exception at
        startup, so a restart steps the clock.
    - name: oscillator
      debrief: >
        The clock hardware ran fast, far beyond the 500 ppm that ntpd can compensate. The offset
        grew steadily and came back after every step. Only the data center team could repair it.
    - name: wrong-server
      debrief: >
        The time server of one host was seven minutes ahead. The host reported that it was
        synchronized, and the same offset was back after every step. The network team had to repair
        the server before a step could help.
