# celery-exporter. It reads the broker, so its series come from the queue. From model 5 on, the counters of
# succeeded and failed tasks end ten minutes after the last worker (see PurgedCounters).
# The task is named after the queue.
# Source: danihodovic/celery-exporter, src/exporter.py.
- { name: celery_queue_length, signal: queue_depth, labels: &queue { queue_name: "${queue}" } }
- { name: celery_active_worker_count, signal: queue_consumers, labels: *queue }

- { name: celery_task_sent_total, signal: queue_published, labels: &task { queue_name: "${queue}", name: "${service}" } }
- { name: celery_task_succeeded_total, signal: queue_acknowledged, labels: *task }
# Every failed delivery counts, as for a task without automatic retries.
- { name: celery_task_failed_total, signal: queue_redelivered, labels: *task, help: Deliveries that failed. }
- { name: celery_task_failed_total, signal: queue_dead_lettered, labels: *task }
