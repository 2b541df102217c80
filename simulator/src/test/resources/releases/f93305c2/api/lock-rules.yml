groups:
  - name: locks
    rules:
      - alert: LocksPileUp
        expr: lock_leases{job="lock"} > 15
        for: 1m
        labels: { severity: page }
        annotations: { summary: Leases do not expire }
