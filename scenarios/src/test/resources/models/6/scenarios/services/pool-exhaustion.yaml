name: pool-exhaustion
teaches: "leaked connections exhaust a pool while the database is idle; a restart only buys time"
description: >
  A release of api fails to return 5% of its MySQL connections. Nothing fails until the pools are
  empty, and then every query waits and times out. Restarted instances leak again, so only the
  rollback ends the incident.
duration: 11m

topology:
  nodes:
    - { role: service, service: ingress }
    - { role: service, service: api, count: 2 }
    - { role: mysql, count: 2 }
    - { role: client }

services:
  graph:
    - { name: ingress, ingress: { host: api.example.com, routes: [{ path: /, to: api }] } }
    - { name: api, endpoints: [{ name: GET /accounts, work: 5ms, calls: [mysql] }] }
  edges:
    - { from: api, to: mysql, timeout: 3s, retry: { attempts: 0 }, pool: { size: 10, wait: 2s } }

workloads:
  - { name: users, target: services, start: 5s, open: { rate: 5/s }, requests: { timeout: 10s } }

timeline:
  - { at: 1m, fault: chaos service release --service api --version v2.2.0 --leak-connections 5% }
  - { at: 6m, fault: chaos node restart --nodes api-0 --down 2s }
  - { at: 6m10s, fault: chaos node restart --nodes api-1 --down 2s }
  - { at: 9m30s, fault: chaos service rollback --service api }

expect:
  - { measure: request-success, comparator: at-least, value: 99%, end: 1m20s }
  - { measure: request-success, comparator: at-most, value: 1%, start: 4m, end: 6m }
  - { metric: 'db_client_connection_count{db_client_connection_state="idle"}', comparator: equal, value: 0, end: 5m }
  - { metric: mysql_global_status_threads_running, comparator: at-most, value: 3, end: 5m, comment: MySQL is idle }
  - { alert: ConnectionPoolExhausted, start: 1m, end: 6m }
  - { alert: ErrorBudgetBurn, start: 1m, end: 6m }
  - { measure: request-success, comparator: at-least, value: 90%, start: 6m20s, end: 6m35s, comment: the restart helps }
  - { measure: request-success, comparator: at-most, value: 5%, start: 9m10s, end: 9m25s, comment: but not for long }
  - { measure: request-success, comparator: at-least, value: 99%, start: 10m }
