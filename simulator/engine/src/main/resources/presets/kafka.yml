# kafka_exporter. A queue is one topic with one consumer group, and both are named after it.
# Source: danielqsj/kafka_exporter, kafka_exporter.go.
#
# Offsets are left out: they survive a restart of the broker, and the counters of a queue do not.
- name: kafka_consumergroup_lag
  signal: queue_depth
  labels: { consumergroup: "${service}", topic: "${queue}", partition: "${partition}" }
- { name: kafka_consumergroup_lag_sum, signal: queue_depth, labels: { consumergroup: "${service}", topic: "${queue}" } }
- { name: kafka_consumergroup_members, signal: queue_consumers, labels: { consumergroup: "${service}" } }
