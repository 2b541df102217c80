# The Prometheus plugin of RabbitMQ, with the labels of /metrics/per-object and /metrics/detailed.
# Source: pages of RabbitMQ 3.10.8.
#
# Counters by channel are left out: they disappear when their publisher or consumer disconnects.
- { name: rabbitmq_queue_messages, signal: queue_depth, labels: &queue { vhost: /, queue: "${queue}" } }
- { name: rabbitmq_queue_messages_ready, signal: queue_depth, labels: *queue }
- { name: rabbitmq_queue_consumers, signal: queue_consumers, labels: *queue }
- { name: rabbitmq_detailed_queue_messages, signal: queue_depth, labels: *queue }
- { name: rabbitmq_detailed_queue_messages_ready, signal: queue_depth, labels: *queue }
- { name: rabbitmq_detailed_queue_consumers, signal: queue_consumers, labels: *queue }

- { name: rabbitmq_global_messages_received_total, signal: queue_published, labels: { protocol: amqp091 } }
- name: rabbitmq_global_messages_acknowledged_total
  signal: queue_acknowledged
  labels: &type { protocol: amqp091, queue_type: rabbit_classic_queue }
- { name: rabbitmq_global_messages_redelivered_total, signal: queue_redelivered, labels: *type }
