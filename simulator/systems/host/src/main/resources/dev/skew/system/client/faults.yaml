# The faults of the plan `clients` of skew tune. FaultCatalog describes the format.
- name: client-errors
  description: the server fails 30% of all attempts
  command: chaos service fail --service api-gw --share 30%
  hurtsUsers: true
- name: client-outage
  description: all servers are down
  command: chaos node crash --nodes all
  hurtsUsers: true
- family: client-latency
  hurtsUsers: true
  sizes:
    - name: client-latency
      description: responses take 1.5s instead of 25ms
      command: chaos service slow --service api-gw --factor 60
    - name: client-timeouts
      description: all requests time out
      command: chaos service slow --service api-gw --factor 400
- name: client-targets-vanished
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job client
  aims: [{ job: client, when: absent }]
