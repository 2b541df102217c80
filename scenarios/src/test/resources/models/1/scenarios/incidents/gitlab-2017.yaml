name: gitlab-2017
teaches: "under load the replica falls out of the log it reads, and only a rebuild brings it back"
# grade: P, owner; the compression is our choice
description: >
  GitLab.com, 31 January 2017: abusive writes overload the single primary, the replica stops following
  some gigabytes behind, and the primary recycles the log that it still needs. Without an archive of
  the log nothing but a copy from zero brings it back. Told in MySQL's terms, in which a server looks
  for expired files whenever one is full: it is the load that fills them. That the replica stands
  still is done to it here, and the copy takes moments. What followed is left out: the data directory
  of the primary removed by mistake, and a snapshot six hours old as the only usable backup. Time is
  compressed 240 times.

# source owner: https://about.gitlab.com/blog/2017/02/10/postmortem-of-database-outage-of-january-31/
start: 2017-01-31T17:59:30Z # grade: P, owner; offset 0, 18:00 UTC, falls on 0:30
duration: 180s # grade: chosen

topology:
  nodes:
    - { role: mysql, count: 2, version: 8.0.36 } # grade: chosen; a primary and a replica as there
    - { role: client, count: 2 } # grade: chosen

replication:
  # grade: chosen
  retention: 20s
  fileSize: 256KiB
  autoPosition: false

workloads:
  # grade: chosen
  - name: projects
    target: replicas
    open: { rate: 10/s, sessions: 20 }
    keys: { count: 500 }
    mix: { one: 70, write: 30 }
    stop: 170s
  - name: spam
    target: replicas
    open: { rate: 150/s, sessions: 20 }
    keys: { prefix: snippet-, count: 2000 }
    mix: { write: 1 }
    start: 30s
    stop: 100s

timeline:
  - id: stands-still
    at: 45s # grade: chosen
    fault: chaos replication stop --thread both --nodes mysql-1
  - id: start-again
    at: 90s # grade: P, owner; the pager, +4:00 h
    fault: chaos replication start --thread both --nodes mysql-1
    comment: the log that it needs is gone
  - id: rebuild
    at: 120s # grade: chosen
    fault: chaos replication rebuild --nodes mysql-1

expect:
  - { measure: replica-lag-max, comparator: at-most, value: 5s, end: 45s }
  - event: binary-log-purged
    comparator: at-least
    value: 1
    start: 45s
    end: 90s
  - event: replica-thread-stopped
    where: { node: mysql-1, thread: io, code: 13114 }
    comparator: equal
    value: 1
    comment: Could not find first log file name in binary log index file
  - measure: replicas-broken
    comparator: equal
    value: 1
    start: 92s
    end: 119s
    continuous: true
  - event: replica-rebuilt
    comparator: equal
    value: 1
  - { measure: replica-lag-max, comparator: at-most, value: 1s, start: 125s }
  - { measure: diverged-replicas, comparator: equal, value: 0 }
  - { invariant: acknowledged-writes }
