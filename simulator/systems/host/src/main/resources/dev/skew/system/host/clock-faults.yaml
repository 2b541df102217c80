# The faults of clocks; `at` refers to servers.yaml. FaultCatalog describes the format.
- name: clock-drift
  on: host
  at: api-gw
  risk: timestamps are wrong
  description: one clock gains 50ms per minute, more than NTP can slew
  command: chaos time drift --rate +50ms/min --nodes ${first}
- name: clock-step
  on: host
  at: api-gw
  risk: timestamps are wrong
  description: one clock jumps 5m ahead, until NTP corrects it
  command: chaos time jump --by +5m --nodes ${first}
  once: true
- name: clock-unsynchronized
  on: host
  at: api-gw
  risk: timestamps are wrong
  description: one clock jumps 30m ahead, which makes ntpd exit
  command: chaos time jump --by +30m --nodes ${first}
  once: true
- name: time-source-wrong
  on: system
  at: system
  risk: timestamps are wrong
  description: the only NTP server is 30s ahead, and all clocks follow it
  command: chaos time source --name pool.ntp.org --state wrong --error +30s
- name: clock-metrics-missing
  on: system
  at: system
  risk: alerts lose their data
  description: the exporters of the hosts answer without metrics
  command: chaos scrape drop --job node --keep-targets
  settles: true
  aims: [{ when: absent }]
