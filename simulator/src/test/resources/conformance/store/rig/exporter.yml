# Gives beans the names that the Cassandra mixin reads. Only the beans that Skew simulates are
# included, and only one keyspace, because a scrape of all beans takes seconds.
lowercaseOutputName: true
lowercaseOutputLabelNames: true
includeObjectNames:
- java.lang:type=Memory
- java.lang:type=OperatingSystem
- org.apache.cassandra.net:type=FailureDetector
- org.apache.cassandra.metrics:type=Cache,scope=KeyCache,*
- org.apache.cassandra.metrics:type=Client,name=connectedNativeClients
- org.apache.cassandra.metrics:type=ClientRequest,scope=Read,*
- org.apache.cassandra.metrics:type=ClientRequest,scope=Write,*
- org.apache.cassandra.metrics:type=CommitLog,name=TotalCommitLogSize
- org.apache.cassandra.metrics:type=Compaction,*
- org.apache.cassandra.metrics:type=Connection,name=*Timeouts,*
- org.apache.cassandra.metrics:type=DroppedMessage,scope=MUTATION,name=Dropped
- org.apache.cassandra.metrics:type=DroppedMessage,scope=READ,name=Dropped
- org.apache.cassandra.metrics:type=HintsService,name=HintsSucceeded
- org.apache.cassandra.metrics:type=ReadRepair,*
- org.apache.cassandra.metrics:type=Storage,*
- org.apache.cassandra.metrics:type=ThreadPools,scope=CompactionExecutor,*
- org.apache.cassandra.metrics:type=ThreadPools,scope=MemtableFlushWriter,*
- org.apache.cassandra.metrics:type=ThreadPools,scope=MutationStage,*
- org.apache.cassandra.metrics:type=ThreadPools,scope=ReadStage,*
- org.apache.cassandra.metrics:keyspace=kv,name=Read*Latency,*
- org.apache.cassandra.metrics:keyspace=kv,name=Write*Latency,*
- org.apache.cassandra.metrics:keyspace=kv,name=*DiskSpaceUsed,*
- org.apache.cassandra.metrics:keyspace=kv,name=RepairJobs*,*
- org.apache.cassandra.metrics:keyspace=kv,name=Memtable*,*
- org.apache.cassandra.metrics:keyspace=kv,name=PendingCompactions,*
- org.apache.cassandra.metrics:keyspace=kv,type=Table,name=BytesFlushed,*
- org.apache.cassandra.metrics:keyspace=kv,type=Table,name=LiveSSTableCount,*
- org.apache.cassandra.metrics:keyspace=kv,type=Table,name=MaxPartitionSize,*
- org.apache.cassandra.metrics:keyspace=kv,type=Table,name=SSTablesPerReadHistogram,*
- org.apache.cassandra.metrics:keyspace=kv,type=Table,name=TombstoneScannedHistogram,*
excludeObjectNames: ["org.apache.cassandra.metrics:type=ColumnFamily,*"]
rules:
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w*)TotalLatency><>Count'
  name: cassandra_$1_$5latency_seconds_sum
  labels: { $1: $4, $2: $3 }
  valueFactor: 0.000001
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w*Latency)><>Count'
  name: cassandra_$1_$5_seconds_count
  labels: { $1: $4, $2: $3 }
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w*Latency)><>Mean:'
  name: cassandra_$1_$5_seconds_average
  labels: { $1: $4, $2: $3 }
  valueFactor: 0.000001
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w*Latency)><>(\d+)thPercentile'
  name: cassandra_$1_$5_seconds
  labels: { $1: $4, $2: $3, quantile: 0.$6 }
  valueFactor: 0.000001
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w+)><>(\d+)thPercentile'
  name: cassandra_$1_$5
  labels: { $1: $4, $2: $3, quantile: 0.$6 }
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w+)><>Count'
  name: cassandra_$1_$5_count
  labels: { $1: $4, $2: $3 }
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w+)><>Value'
  name: cassandra_$1_$5
  labels: { $1: $4, $2: $3 }
- { pattern: 'type=FailureDetector><>(Up|Down)EndpointCount', name: cassandra_$1_endpoint_count }
- { pattern: 'type=Memory><(\w+)MemoryUsage>used', name: jvm_memory_usage_used_bytes, labels: { area: $1 } }
- { pattern: 'type=OperatingSystem><>ProcessCpuLoad', name: jvm_process_cpu_load }
- { pattern: 'type=OperatingSystem><>TotalPhysicalMemorySize', name: jvm_physical_memory_size }
