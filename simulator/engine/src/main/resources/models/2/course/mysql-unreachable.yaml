name: mysql-unreachable
description: Monitoring cannot connect to a MySQL server. Restore access.
start: 2026-11-12T16:45:00Z
duration: 3m

topology:
  regions: [zone-a, zone-b]
  nodes:
    - { role: mysql, count: 3, regions: [zone-a, zone-b, zone-b], version: 8.0.36 }
    - { role: client }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s

timeline:
  - id: leak
    cause: leak
    at: [40s, 90s]
    fault: chaos mysql connection-leak --rate 20/s --nodes 1
  - id: frozen
    cause: frozen
    at: [40s, 90s]
    fault: chaos node pause --nodes 1/region:zone-b

drill:
  level: 2
  title: MySQL accepts no connections
  briefing: >
    You are on call for a MySQL primary, mysql-0, and its two replicas. The application connects as
    `app` and the replicas as `repl`. Other users are internal jobs, which can wait until tomorrow.
    Wait for the page, then make every server accept connections again, and keep it that way.
  runbook: mysql-unreachable
  pages: [MysqlUnreachable, RequestsUnanswered]
  debrief: >
    `mysql_up` is 0 whenever the exporter cannot run its query, which does not mean that the server
    is down. MySQL reserves one connection for an administrator, so try to connect first.
  causes:
    - name: leak
      debrief: >
        A reporting job opened connections and never closed them, until the server refused new ones
        with error 1040. Killing them, raising `max_connections` or restarting only buys seconds.
        Lock the account first and then kill its connections, or ask the application team to stop
        the job.
    - name: frozen
      debrief: >
        The server process of a replica was stopped by a signal, so even an administrator got no
        answer. `ps` showed it in state T, and `kill -CONT` resumed it.
