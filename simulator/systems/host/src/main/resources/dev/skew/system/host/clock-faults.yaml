# The faults of the plan `clocks` of skew tune. FaultCatalog describes the format.
- name: clock-drift
  description: one clock gains 50ms per minute, more than NTP can slew
  command: chaos time drift --rate +50ms/min --nodes api-gw-0
- name: clock-step
  description: one clock jumps 5m ahead, until NTP corrects it
  command: chaos time jump --by +5m --nodes api-gw-0
  once: true
- name: clock-unsynchronized
  description: one clock jumps 30m ahead, which makes ntpd exit
  command: chaos time jump --by +30m --nodes api-gw-0
  once: true
- name: time-source-wrong
  description: the only NTP server is 30s ahead, and all clocks follow it
  command: chaos time source --name pool.ntp.org --state wrong --error +30s
- name: clock-metrics-missing
  description: the exporters of the hosts answer without metrics
  command: chaos scrape drop --job node --keep-targets
  aims: [{ when: absent }]
