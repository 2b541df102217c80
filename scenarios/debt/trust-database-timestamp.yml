decision: Trust the database timestamp
principal: no clock sync needed
scenario: orders.yaml
change:
  store.keyspaces[0].versioning: db-timestamp
  store.keyspaces[0].merge: manual # there are no siblings to merge
every: 365d # daylight saving time ends once a year
since: 2026-11-01
after: 365d
prices:
  hourlyRate: 60
  minutesPerConflict: 6
  revenueLossPerConflict: 80
  budget: 50000
