# The faults of the plan `services` of skew tune. FaultCatalog describes the format.
- name: service-replica-down
  description: one of two replicas of a service is down
  command: chaos node crash --nodes svc-order-0
- family: service-errors
  hurtsUsers: true
  sizes:
    - name: service-errors
      description: a backend fails 20% of its requests
      command: chaos service fail --service database --share 20%
    - name: service-outage
      description: a backend fails all requests
      command: chaos service fail --service database
- family: service-latency
  hurtsUsers: true
  sizes:
    - name: service-slow
      description: a backend takes 1.5s instead of 25ms
      command: chaos service slow --service database --factor 60
    - name: service-timeouts
      description: a backend takes 5s, and its callers time out
      command: chaos service slow --service database --factor 200
- name: service-partition
  description: one backend replica is unreachable
  command: chaos network partition --nodes database-0
- name: service-targets-vanished
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job service
  aims: [{ job: service, when: absent }]
