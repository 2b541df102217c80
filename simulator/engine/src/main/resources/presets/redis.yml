# redis_exporter, for a Redis that is a cache or a queue.
# Source: pages of redis_exporter 1.45.0 with Redis 7.0.15.
#
# redis_up comes from the key exporter of a service, because it is also exported while Redis is down.
- { name: redis_keyspace_hits_total, signal: cache_lookups, where: { result: hit }, help: Lookups that found their key. }
- { name: redis_keyspace_misses_total, signal: cache_lookups, where: { result: miss }, help: Lookups that did not find their key. }
- { name: redis_db_keys, signal: cache_entries, labels: { db: db0 } }
- { name: redis_memory_used_bytes, signal: cache_memory_used }
- { name: redis_memory_max_bytes, signal: cache_memory_max }
- { name: redis_config_maxmemory, signal: cache_memory_max }
