name: chrony
duration: 12m
topology:
  nodes: [{ role: mysql, count: 2 }, { role: client }]
workloads: [{ name: orders, target: replicas, open: { rate: 0.2/s }, mix: { write: 1 } }]
clocks:
  default:
    ntp: { daemon: chrony, maxPoll: 64s, servers: [{ name: ntp-a }, { name: ntp-b }, { name: ntp-c }] }
