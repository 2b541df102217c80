name: one-source
duration: 15m
topology: { nodes: [{ role: mysql }] }
clocks:
  default:
    ntp:
      daemon: chrony
      minPoll: 8s
      maxPoll: 8s
      servers: [{ name: ntp-a }]
