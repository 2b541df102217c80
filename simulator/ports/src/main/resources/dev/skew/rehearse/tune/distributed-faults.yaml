# The faults that span the components of a system. FaultCatalog describes the format, and DistributedTargets the targets.
- name: zone-lost
  on: system-zone
  mapped: true
  description: zone ${zone} is down${withMonitoring}
  headline: Zone ${zone} is down${withMonitoring}
  command: chaos node crash --nodes ${inside}${andMonitoring}
  settles: true
  hurtsUsers: true
  buildUp: 1m
  aims: []
- name: zone-partition
  on: system-border
  mapped: true
  description: zone ${zone} is cut off from the other zones${withMonitoring}
  headline: Zone ${zone} is cut off from the other zones${withMonitoring}
  command: chaos network partition --nodes ${inside} --peers ${outside} --cause switch${andMonitoring}
  settles: true
  hurtsUsers: true
  buildUp: 1m
  aims: []
- name: zone-link-lossy
  on: system-link
  mapped: true
  description: the links from zone ${zone} to the other zones lose 30% of their packets
  command: chaos network loss --probability 30% --nodes ${inside} --peers ${outside} --cause switch
  settles: true
  hurtsUsers: true
  aims: []
- name: zone-storage-stalled
  on: system-storage
  mapped: true
  description: the disks of the data stores in zone ${zone} stall
  command: chaos node disk --fault stall --nodes ${inside}
  hurtsUsers: true
  aims: []
- family: uplink
  on: system-uplink
  mapped: true
  settles: true
  hurtsUsers: true
  sizes:
    - name: uplink-lossy
      description: the links to the users lose 30% of their packets
      command: chaos network loss --probability 30% --nodes role:client --cause switch
    - name: uplink-cut
      description: no zone can be reached by users
      command: chaos network partition --nodes role:client --clients --cause switch
  aims: []

- name: token-clock-skew
  on: token-checker
  mapped: true
  description: one host has lost NTP, and its clock is ${skew} ahead
  command: chaos time ntp --state off --nodes ${first} && chaos time jump --by +${skew} --nodes ${first}
  settles: true
  hurtsUsers: true
  aims: []
- name: leap-second
  on: wall-clock-timer
  mapped: true
  description: a leap second steps the clocks back while calls are timed
  command: chaos time leap --mode step --nodes ${nodes}
  once: true
  hurtsUsers: true
  aims: []
# The second command changes nothing. It makes the run wait for a storm after the trigger has ended.
# A backlog that drains slowly looks steady, so this fault does not settle.
- name: retry-storm
  on: retried
  mapped: standard
  description: a slowdown of 30s makes callers retry
  command: chaos service slow --service ${service} --factor ${10000/work}${waiting} --duration 30s && chaos workload --factor 1 --duration ${duration}
  once: true
  hurtsUsers: true
  aims: []

- name: ${server}-down
  on: system-${server}
  mapped: standard
  description: all replicas of ${title} are down
  headline: All replicas of ${title} are down
  risk: no alert is sent; only a heartbeat alert can show it
  command: chaos monitoring stop --server ${server}
  settles: true
  variants: [{ server: prometheus, title: Prometheus }, { server: alertmanager, title: Alertmanager }]
  aims: []
- name: exporter-down
  on: system-exporter
  mapped: standard
  description: the exporter of ${part} is down
  risk: alerts lose their data
  command: chaos scrape fail ${targets}
  settles: true
  aims: []
