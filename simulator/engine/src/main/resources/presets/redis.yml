# redis_exporter, for a Redis that is a cache.
# Source: pages of redis_exporter 1.45.0 with Redis 7.0.15.
#
# redis_up is left out: it is 0 while Redis is down, and a cache that is down exports nothing.
- { name: redis_keyspace_hits_total, signal: cache_lookups, where: { result: hit }, help: Lookups that found their key. }
- { name: redis_keyspace_misses_total, signal: cache_lookups, where: { result: miss }, help: Lookups that did not find their key. }
- { name: redis_db_keys, signal: cache_entries, labels: { db: db0 } }
