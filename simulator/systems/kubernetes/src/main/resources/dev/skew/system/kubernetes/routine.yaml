# Harmless things that clusters have; `at` refers to plan.yaml. FaultCatalog describes the format.
- name: node-maintenance
  on: kubernetes
  at: kubernetes
  description: a drained node is down for maintenance
  command: chaos kube drain --nodes ${first} --duration ${duration}
  perWeek: 0.25
  lasts: 20m
  logic: true
  aims: [{ metric: kube_node_status_condition }]
  spares: [{ metric: kube_node_spec_unschedulable }]
