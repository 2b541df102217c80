decision: Last-write-wins for shopping carts
principal: simple implementation
scenario: carts.yaml
change:
  store.keyspaces[0].versioning: last-write-wins
  store.keyspaces[0].merge: manual # there are no siblings to merge
every: 7d
since: 2026-11-01
after: 90d
prices:
  hourlyRate: 60
  minutesPerConflict: 6
  revenueLossPerConflict: 25
  budget: 50000
