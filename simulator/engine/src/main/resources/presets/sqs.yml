# Amazon SQS. The CloudWatch exporter names a queue in queue_name, and YACE in dimension_QueueName.
# Source: prometheus/cloudwatch_exporter, CloudWatchCollector.java;
# prometheus-community/yet-another-cloudwatch-exporter, pkg/promutil/migrate.go.
#
# Sums, such as the messages sent, are left out: they are gauges per period, and no signal is.
- name: aws_sqs_approximate_number_of_messages_visible_maximum
  signal: queue_depth
  labels: &queue { queue_name: "${queue}", dimension_QueueName: "${queue}" }
- { name: aws_sqs_approximate_number_of_messages_visible_average, signal: queue_depth, labels: *queue }
- { name: aws_sqs_approximate_age_of_oldest_message_maximum, signal: queue_oldest_age, labels: *queue }
- { name: aws_sqs_approximate_age_of_oldest_message_average, signal: queue_oldest_age, labels: *queue }
