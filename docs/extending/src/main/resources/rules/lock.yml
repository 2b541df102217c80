groups:
- name: lock
  rules:
  - alert: LocksPilingUp
    expr: lock_leases > 15
    labels: {severity: page}
    annotations:
      summary: "{{ $labels.instance }} holds {{ $value }} locks"
