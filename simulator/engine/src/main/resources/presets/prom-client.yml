# The default metrics of a Node.js process.
# Source: prom-client 15.1, lib/metrics/eventLoopLag.js and heapSizeAndUsed.js.
#
# nodejs_eventloop_lag_seconds is left out: it times one turn of the loop, at a moment when the loop
# is free to serve the scrape. So is nodejs_heap_size_total_bytes, which is not the limit.
- { name: nodejs_eventloop_lag_mean_seconds, signal: event_loop_lag, where: { statistic: mean } }
- { name: nodejs_eventloop_lag_p50_seconds, signal: event_loop_lag, where: { statistic: p50 } }
- { name: nodejs_eventloop_lag_p90_seconds, signal: event_loop_lag, where: { statistic: p90 } }
- { name: nodejs_eventloop_lag_p99_seconds, signal: event_loop_lag, where: { statistic: p99 } }
- { name: nodejs_eventloop_lag_max_seconds, signal: event_loop_lag, where: { statistic: max } }
- { name: nodejs_heap_size_used_bytes, signal: heap_used, where: { runtime: nodejs } }
