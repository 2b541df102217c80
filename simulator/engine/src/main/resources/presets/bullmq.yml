# The jobs of a BullMQ queue.
# Source: BullMQ 6, exportPrometheusMetrics in queue-getters.js.
#
# An application that the preset names reads them from the server of its queues during each scrape.
- { name: bullmq_job_count, signal: queue_depth, labels: { queue: "${queue}", state: waiting }, help: Number of jobs in the queue by state. }
- { name: bullmq_job_count, signal: queue_dead_letters, labels: { queue: "${queue}", state: failed } }
