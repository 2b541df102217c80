# The heap of a JVM, with the names of Micrometer's JvmMemoryMetrics.
#
# It is one pool, named after that of the default collector which holds the live data and has the limit.
- { name: jvm_memory_used_bytes, signal: heap_used, where: &jvm { runtime: "spring-boot|none|" }, labels: &heap { area: heap, id: G1 Old Gen } }
- { name: jvm_memory_max_bytes, signal: heap_max, where: *jvm, labels: *heap }
