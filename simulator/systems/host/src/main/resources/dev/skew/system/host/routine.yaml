# Harmless things that machines have; `at` refers to servers.yaml. FaultCatalog describes the format.
- name: iowait
  on: host
  at: api-gw
  description: idle CPUs wait for a backup that reads the disk
  command: chaos host io-hog --nodes ${first} --duration ${duration}
  perWeek: 7
  lasts: 20m
  logic: true
  aims: [{ metric: node_cpu_seconds_total }]
  spares: [{ metric: node_cpu_seconds_total, selects: { mode: iowait }, rejects: { mode: user } }]
