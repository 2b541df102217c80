name: timeouts-everywhere
description: Requests time out along a chain of services. Find where it starts.
start: 2026-11-20T18:30:00Z
duration: 3m

topology:
  nodes:
    - { role: service, service: gateway }
    - { role: service, service: storefront }
    - { role: service, service: catalog }
    - { role: service, service: database }
    - { role: client }

services:
  default: { concurrency: 50, queue: 50, work: { mean: 40ms, jitter: 2ms, distribution: normal } }
  defaultEdge: { timeout: 2s, retry: { attempts: 0 } }
  graph:
    - { name: gateway, work: 2ms }
    - { name: storefront }
    - { name: catalog }
    - { name: database, concurrency: 1, queue: 40, work: 60ms }
  edges:
    - { from: gateway, to: storefront, timeout: 500ms, retry: { attempts: 4, base: 25ms, cap: 100ms } }
    - { from: storefront, to: catalog }
    - { from: catalog, to: database }

workloads:
  - name: shop
    target: services
    open: { rate: 2/s, sessions: 20 }
    mix: { read: 1 }
    requests: { timeout: 5s, retries: 0 }
    start: 5s

timeline:
  - id: storefront-release
    cause: storefront-release
    at: [40s, 90s]
    fault: chaos service release --service storefront --version v2.2.0 --slow 40 --waiting
  - id: catalog-release
    cause: catalog-release
    at: [40s, 90s]
    fault: chaos service release --service catalog --version v2.2.0 --slow 40 --waiting
  - id: storefront-budget
    cause: storefront-budget
    at: [40s, 90s]
    fault: chaos service slow --service storefront --factor 12 --waiting
  - id: catalog-budget
    cause: catalog-budget
    at: [40s, 90s]
    fault: chaos service slow --service catalog --factor 12 --waiting
  - id: load
    cause: load
    at: [40s, 90s]
    fault: chaos service overload --service database --rate 20/s
  - id: short-timeout
    cause: short-timeout
    at: [40s, 90s]
    fault: chaos service configure --service gateway --set STOREFRONT_TIMEOUT=50ms
  - id: catalog-setting
    cause: catalog-setting
    at: [40s, 90s]
    fault: chaos service configure --service catalog --set PREFETCH=all --calls 10

drill:
  level: 3
  title: Timeouts across the call chain
  briefing: >
    You are on call for a shop. Each request passes from gateway to storefront, catalog and
    database. You can change the settings (`kubectl set env`) and the releases of all four. Other
    users of these services belong to the application team. Wait for the page, then make requests
    succeed within one second again, and lift any emergency measure.
  runbook: timeout-chain
  pages: [RetryStorm, RequestsUnanswered]
  debrief: >
    The page names the hop with the shortest timeout, which need not be the slow one. Every service
    above a slow one looks slow too, so start at the end of the chain. The gateway gave up after
    500 ms while the services below it waited for 2 s, and its retries multiplied their load.
  causes:
    - name: storefront-release
      debrief: >
        A release made storefront 40 times slower. Catalog and database still answered quickly, and
        `app_build_info` showed when the version changed. `kubectl rollout undo` removed it.
    - name: catalog-release
      debrief: >
        A release made catalog 40 times slower, and storefront only waited for it. The database
        still answered quickly, and `app_build_info` showed when the version changed. `kubectl
        rollout undo` removed it.
    - name: storefront-budget
      debrief: >
        Storefront became 12 times slower without a change. A request then needed about 600 ms,
        which users accept, but the gateway abandoned it first. A gateway timeout above the time of
        the whole chain restored service.
    - name: catalog-budget
      debrief: >
        Catalog became 12 times slower without a change. A request then needed about 600 ms, which
        users accept, but the gateway abandoned it first. A gateway timeout above the time of the
        whole chain restored service.
    - name: load
      debrief: >
        Another client sent the database more requests than it could serve, so its queue stayed
        full. It received far more requests than catalog sent. Longer timeouts could not help: the
        application team had to stop that load.
    - name: short-timeout
      debrief: >
        No service was slow. A new setting gave the gateway a timeout of 50 ms, below the usual time
        of the chain, as `kubectl set env --list` showed. `kubectl rollout undo` removed it.
    - name: catalog-setting
      debrief: >
        The database was slow only because a new setting made catalog call it ten times for each
        request. The load came from its own caller, whose `app_config_revision` had just changed.
        `kubectl rollout undo` of catalog removed it.
