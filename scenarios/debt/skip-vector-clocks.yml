decision: Skip vector clocks for user profiles
principal: 2 weeks faster launch
scenario: profiles.yaml
change:
  store.keyspaces[0].versioning: last-write-wins
  store.keyspaces[0].merge: manual # there are no siblings to merge
every: 1d
since: 2026-11-01
after: 90d
prices:
  hourlyRate: 60
  minutesPerConflict: 6
  revenueLossPerConflict: 1
  budget: 50000
