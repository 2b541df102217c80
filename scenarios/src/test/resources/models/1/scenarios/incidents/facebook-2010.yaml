name: facebook-2010
teaches: "clients delete cached values that they cannot read: broken until the site is turned off"
# grade: P, owner; the compression is our choice
description: >
  Facebook, 23 September 2010: a configuration value that clients read as invalid makes each of
  them delete its cache entry and ask the database; a failed query is read as another invalid value,
  so the entry is deleted again, and the loop outlives the correction of the value. The way out was
  to stop all traffic, that is to turn the site off, and to let users back slowly. Time is
  compressed 60 times. The owner gives the date and no clock time, so that the offsets are nominal.

# source owner: https://engineering.fb.com/2010/09/23/uncategorized/more-details-on-today-s-outage/
start: 2010-09-23T00:00:00Z # grade: P, owner; the date alone
duration: 230s # grade: chosen

topology:
  nodes:
    # grade: chosen; the owner gives no number of machines or clients
    - { role: service, service: web, count: 4 }
    - { role: service, service: config-db }
    - { role: client, count: 2 }

services:
  # grade: chosen
  default: { concurrency: 1000, queue: 1000, work: 1ms }
  graph:
    - { name: web }
    # 80 queries a second, of which the caches leave at most 8. The owner speaks of hundreds of
    # thousands of queries a second and gives no capacity.
    - { name: config-db, concurrency: 2, queue: 1000, work: 25ms }
  edges:
    - from: web
      to: config-db
      # grade: chosen
      timeout: 1s
      # Nobody retries: the loop is in the cache alone. It deletes what cannot be used (owner).
      retry: { attempts: 0 }
      cache: { mode: on, ttl: 10s, deleteOnError: true }

workloads:
  # grade: chosen
  - name: users
    target: services
    open: { rate: 150/s, sessions: 300 }
    keys: { prefix: config-, count: 20 }
    mix: { read: 1 }
    requests: { timeout: 3s }

timeline:
  - id: invalid-value
    at: 30s # grade: P, owner; offset 0
    for: 20s # grade: chosen; when it was corrected is not stated
    fault: chaos service fail --service config-db --as invalid
  - id: site-off
    # grade: chosen; that the site was turned off is the owner's
    at: 130s
    for: 25s
    fault: chaos service admit --share 0%
  - id: let-users-back
    # grade: chosen; that it went slowly is the owner's
    at: 155s
    for: 20s
    fault: chaos service admit --share 20%

expect:
  - { measure: request-success, comparator: at-least, value: 99%, end: 30s }
  - measure: request-success
    comparator: at-most
    value: 5%
    start: 80s
    end: 130s
    comment: the value is right again since 0:50, and the loop goes on
  - { measure: wasted-work, comparator: at-least, value: 90%, start: 80s, end: 130s }
  - { measure: request-success, comparator: equal, value: 0%, start: 135s, end: 155s }
  - measure: request-success
    comparator: at-most
    value: 40%
    start: 157s
    end: 173s
    comment: slowly, most users are still outside (owner)
  - measure: request-success
    comparator: at-least
    value: 99%
    start: 180s
    comment: >
      back for most users about 2.5 hours after it went (owner): 150 s after 0:30 at this compression
