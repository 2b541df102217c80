# Alerts for nodes that run chrony. The clock alerts of async-health.yml apply to both daemons.
groups:
- name: time-sources
  interval: 30s
  rules:
  - alert: TimeSourceFalseticker
    expr: chrony_sources_state_info{source_state="falseticker"} == 1
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.source_name }} is not in a majority of the sources of {{ $labels.instance }}"
      remedy: compare the sources with chronyc sources, and replace the wrong one
  - alert: TimeSourceUnreachable
    expr: chrony_sources_reachability_ratio == 0
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.source_name }} has not answered the last eight polls of {{ $labels.instance }}"
      remedy: restore or replace the source
  # The kernel reports the clock as synchronized for nine hours after the last update.
  - alert: ChronyWithoutSource
    expr: chrony_up == 1 unless on (instance) chrony_sources_state_info{source_state="sync"}
    for: 10m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "chronyd on {{ $labels.instance }} has no usable time source"
      remedy: check chronyc sources, and add a working source
  - alert: ChronyDown
    expr: chrony_up == 0
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "chronyd on {{ $labels.instance }} is not running"
      remedy: read its log for the reason, then start it
  # chronyd puts most of a large frequency into the tick, where ClockDriftTrending cannot see it.
  - alert: ChronyFrequencyHigh
    expr: abs(chrony_tracking_frequency_ppms) > 150
    for: 10m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "The oscillator of {{ $labels.instance }} is off by {{ $value | humanize }} ppm"
      remedy: schedule maintenance of the machine
