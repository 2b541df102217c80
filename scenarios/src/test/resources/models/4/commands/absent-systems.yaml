name: absent-systems
duration: 1m
topology:
  nodes: [{ role: store, count: 3 }, { role: client }]
workloads: [{ name: users, target: store, open: { rate: 1/s }, mix: { write: 1 } }]
timeline: [{ at: 5s, for: 10s, fault: chaos scrape drop --job etcd }]
