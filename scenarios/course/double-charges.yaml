name: double-charges
description: Customers are charged or served twice for one order. Stop the duplicates.
start: 2026-11-17T12:05:00Z
duration: 3m

topology:
  nodes:
    - { role: service, service: checkout }
    - { role: service, service: payments }
    - { role: service, service: shipping }
    - { role: client }

services:
  default: { concurrency: 50, queue: 50, work: { mean: 60ms, jitter: 8ms, distribution: normal } }
  defaultEdge: { timeout: 150ms, retry: { attempts: 5, base: 25ms, cap: 100ms } }
  graph:
    - { name: checkout, work: 2ms }
    - { name: payments, stateful: true }
    - { name: shipping, stateful: true }
  edges:
    - { from: checkout, to: payments }
    - { from: checkout, to: shipping }

workloads:
  - name: orders
    target: services
    open: { rate: 2/s, sessions: 20 }
    mix: { write: 1 }
    requests: { timeout: 5s, retries: 0 }
    start: 5s

timeline:
  - id: payments-release
    cause: payments-release
    at: [40s, 90s]
    fault: chaos service release --service payments --version v2.2.0 --slow 20 --waiting
  - id: payments-setting
    cause: payments-setting
    at: [40s, 90s]
    fault: chaos service configure --service payments --set LOG_LEVEL=debug --slow 20 --waiting
  - id: shipping-release
    cause: shipping-release
    at: [40s, 90s]
    fault: chaos service release --service shipping --version v2.2.0 --slow 20 --waiting
  - id: shipping-setting
    cause: shipping-setting
    at: [40s, 90s]
    fault: chaos service configure --service shipping --set LOG_LEVEL=debug --slow 20 --waiting
  - id: payments-provider
    cause: payments-provider
    at: [40s, 90s]
    fault: chaos service slow --service payments --factor 4 --waiting
  - id: shipping-provider
    cause: shipping-provider
    at: [40s, 90s]
    fault: chaos service slow --service shipping --factor 4 --waiting

drill:
  level: 2
  title: One order, several charges
  briefing: >
    You are on call for a shop. For each order, checkout calls payments and shipping, and both
    record what they do. Support has begun to hear from customers whose orders took effect more than
    once. Settings are environment variables of the deployments (`kubectl set env`). Wait for the
    page, then make orders succeed within one second and take effect once.
  runbook: duplicate-writes
  pages: [RetryStorm, RequestsUnanswered]
  debrief: >
    A timeout does not say whether a write took effect. Checkout retried calls that were only late,
    and each attempt was applied. Idempotency keys make a retry safe, so they come first, but they
    do not make the service faster. The duplicates from before the repair still need refunds.
  causes:
    - name: payments-release
      debrief: >
        A release made payments 20 times slower. `app_build_info` showed when its version changed,
        and `kubectl rollout undo` removed it. No timeout could have kept orders under one second.
    - name: payments-setting
      debrief: >
        Debug logging made payments 20 times slower. Its version was the same, but
        `app_config_revision` had changed and `kubectl set env --list` showed the variable. `kubectl
        rollout undo` removed it.
    - name: shipping-release
      debrief: >
        A release made shipping 20 times slower. `app_build_info` showed when its version changed,
        and `kubectl rollout undo` removed it. No timeout could have kept orders under one second.
    - name: shipping-setting
      debrief: >
        Debug logging made shipping 20 times slower. Its version was the same, but
        `app_config_revision` had changed and `kubectl set env --list` showed the variable. `kubectl
        rollout undo` removed it.
    - name: payments-provider
      debrief: >
        Payments became four times slower without a change, so there was nothing to roll back. Its
        responses took about 240 ms against a timeout of 150 ms. A longer timeout at checkout lets
        the first attempt succeed.
    - name: shipping-provider
      debrief: >
        Shipping became four times slower without a change, so there was nothing to roll back. Its
        responses took about 240 ms against a timeout of 150 ms. A longer timeout at checkout lets
        the first attempt succeed.
