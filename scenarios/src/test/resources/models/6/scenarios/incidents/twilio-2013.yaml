name: twilio-2013
teaches: "restarting an overloaded primary applies a configuration that nobody has tested, and retries then repeat a charge"
# grade: P, owner; the configuration and the repair are from postmortems
description: >
  Twilio, 18 July 2013: a restart of Redis leads to repeated card charges. After a partition, all
  replicas of the balance store ask for a full copy at once, which overloads the primary. Responders
  restart it, and a wrong configuration brings it back read-only. Automatic recharges then charge a
  card, fail to record it, and try again. Here MySQL stands in for Redis, and a slow disk for the load
  of the copies. Not modeled: the partition, the loss of all balances in the restart, the
  suspended accounts and the refunds. Waits are shortened.

# source owner: https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html (opening read)
# source postmortems: https://www.postmortems.app/postmortem/4fc691c5-2853-49c7-8797-a63249067ade
start: 2013-07-18T08:34:00Z # grade: P, owner; a minute before the partition
duration: 12m # grade: chosen
replay: cause

topology:
  # grade: chosen
  nodes: [{ role: mysql, count: 3 }, { role: service, service: billing }, { role: service, service: cards }]

services:
  # grade: chosen
  graph:
    - { name: billing, endpoints: [{ name: POST /recharge, calls: [cards, mysql] }] }
    - { name: cards, stateful: true }
  edges: [{ from: billing, to: mysql, timeout: 500ms, retry: { attempts: 0 } }]

workloads:
  # grade: chosen
  - { name: recharges, target: services, start: 5s, open: { rate: 1/s }, mix: { write: 1 }, requests: { retries: 3, timeout: 5s } }

timeline:
  - id: configuration
    at: 20s # grade: chosen
    role: weakness
    text: The configuration that the primary loads on a restart makes it read-only
    command: chaos mysql set-global --variable read_only --value 1 --scope persist-only --nodes mysql-0 # grade: S, postmortems
  - id: resync
    at: 1m # grade: chosen
    recorded: "08:35" # grade: P, owner
    role: fault
    text: The replicas reconnect after a partition, and their full copies overload the primary
    command: chaos node disk --fault slow --latency 400ms --nodes mysql-0 # grade: chosen
  - id: page
    after: resync
    when: { alert: ErrorBudgetBurn }
    recorded: "09:39" # grade: P, owner
    text: Services that depend on the primary begin to fail
  - id: restart
    after: page
    delay: 3m # grade: P, owner
    recorded: "09:42" # grade: P, owner
    role: response
    text: The on-call engineers restart the primary
    command: chaos unit restart --nodes mysql-0
  - id: load-ends
    after: restart
    role: response
    text: The restart ends the load
    command: chaos end --id resync
  - after: restart
    text: The primary comes back read-only, so no balance can be updated
    expect:
      - { measure: primaries, comparator: equal, value: 0, start: 30s, end: 3m, continuous: true }
      - { measure: request-success, comparator: at-most, value: 1%, start: 30s, end: 2m50s }
  - after: restart
    recorded: "10:28" # grade: P, owner; when monitoring detected it
    text: Each recharge is retried, and charges the card again
    expect: { measure: duplicate-effects, comparator: at-least, value: 300, start: 30s, end: 3m }
  - id: offline
    after: restart
    delay: 3m # grade: chosen
    for: 1m # grade: chosen
    role: response
    text: Responders take the billing system offline, which stops the charges
    command: chaos service admit --share 0% # grade: S, postmortems
    expect: { measure: duplicate-effects, comparator: equal, value: 0, start: 5s, end: 55s }
  - id: writable
    after: offline
    delay: 30s # grade: chosen
    role: response
    text: They correct the configuration
    command: chaos replication read-only --off --nodes mysql-0
  - after: writable
    text: Billing works again
    expect: { measure: request-success, comparator: at-least, value: 99%, start: 45s }

expect:
  - { measure: request-success, comparator: at-least, value: 99%, end: 1m }
  - { measure: duplicate-effects, comparator: equal, value: 0, end: 1m }
