# Gives beans the names that the Cassandra mixin reads. Only the beans that alerts and transcripts
# read are included, and without wildcards, which make a scrape many times slower.
lowercaseOutputName: true
lowercaseOutputLabelNames: true
includeObjectNames:
- java.lang:type=Memory
- java.lang:type=OperatingSystem
- org.apache.cassandra.net:type=FailureDetector
- org.apache.cassandra.metrics:type=Client,name=connectedNativeClients
- org.apache.cassandra.metrics:type=ClientRequest,scope=Read,name=Timeouts
- org.apache.cassandra.metrics:type=ClientRequest,scope=Read,name=Unavailables
- org.apache.cassandra.metrics:type=ClientRequest,scope=Read,name=Failures
- org.apache.cassandra.metrics:type=ClientRequest,scope=Write,name=Timeouts
- org.apache.cassandra.metrics:type=ClientRequest,scope=Write,name=Unavailables
- org.apache.cassandra.metrics:type=ClientRequest,scope=Write,name=Failures
- org.apache.cassandra.metrics:type=Compaction,name=PendingTasks
- org.apache.cassandra.metrics:type=Connection,name=TotalTimeouts
- org.apache.cassandra.metrics:type=DroppedMessage,scope=MUTATION,name=Dropped
- org.apache.cassandra.metrics:type=DroppedMessage,scope=READ,name=Dropped
- org.apache.cassandra.metrics:type=HintsService,name=HintsSucceeded
- org.apache.cassandra.metrics:type=ReadRepair,name=RepairedBlocking
- org.apache.cassandra.metrics:type=ReadRepair,name=RepairedBackground
- org.apache.cassandra.metrics:type=Storage,name=Exceptions
- org.apache.cassandra.metrics:type=Storage,name=TotalHints
- org.apache.cassandra.metrics:type=ThreadPools,path=internal,scope=CompactionExecutor,name=ActiveTasks
- org.apache.cassandra.metrics:type=ThreadPools,path=internal,scope=CompactionExecutor,name=CurrentlyBlockedTasks
- org.apache.cassandra.metrics:type=Keyspace,keyspace=kv,name=WriteLatency
- org.apache.cassandra.metrics:type=Keyspace,keyspace=kv,name=WriteTotalLatency
- org.apache.cassandra.metrics:type=Table,keyspace=kv,scope=data,name=ReadLatency
- org.apache.cassandra.metrics:type=Table,keyspace=kv,scope=data,name=ReadTotalLatency
- org.apache.cassandra.metrics:type=Table,keyspace=kv,scope=data,name=LiveSSTableCount
- org.apache.cassandra.metrics:type=Table,keyspace=kv,scope=data,name=SSTablesPerReadHistogram
rules:
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w*)TotalLatency><>Count'
  name: cassandra_$1_$5latency_seconds_sum
  cache: true
  labels: { $1: $4, $2: $3 }
  valueFactor: 0.000001
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w*Latency)><>Count'
  name: cassandra_$1_$5_seconds_count
  cache: true
  labels: { $1: $4, $2: $3 }
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w*Latency)><>(\d+)thPercentile'
  name: cassandra_$1_$5_seconds
  cache: true
  labels: { $1: $4, $2: $3, quantile: 0.$6 }
  valueFactor: 0.000001
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w+)><>(\d+)thPercentile'
  name: cassandra_$1_$5
  cache: true
  labels: { $1: $4, $2: $3, quantile: 0.$6 }
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w+)><>Count'
  name: cassandra_$1_$5_count
  cache: true
  labels: { $1: $4, $2: $3 }
- pattern: 'metrics<type=(\w+)(?:, (keyspace|path)=(\w+))?(?:, scope=(\S+))?, name=(\w+)><>Value'
  name: cassandra_$1_$5
  cache: true
  labels: { $1: $4, $2: $3 }
- { pattern: 'type=FailureDetector><>(Up|Down)EndpointCount', name: cassandra_$1_endpoint_count }
- { pattern: 'type=Memory><(\w+)MemoryUsage>used', name: jvm_memory_usage_used_bytes, labels: { area: $1 } }
- { pattern: 'type=OperatingSystem><>ProcessCpuLoad', name: jvm_process_cpu_load }
- { pattern: 'type=OperatingSystem><>TotalPhysicalMemorySize', name: jvm_physical_memory_size }
