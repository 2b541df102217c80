# The defaults of application stacks. `service`, `pool` and the edges have the keys of a scenario.
# `heap` is the default limit, as a share of the memory of a machine.
- name: none

# Spring Boot 3.3 with Tomcat, HikariCP 5.1, RestTemplate and Actuator on the application's port.
- name: spring-boot
  service:
    concurrency: 200         # server.tomcat.threads.max
    queue: 8192              # server.tomcat.max-connections
    scrapesNeedWorker: true  # management.server.port is not set
    timesQueue: false        # a servlet filter runs on the worker
    # DataSourceHealthIndicator borrows a connection. ServerHttpObservationFilter sees every request.
    health: { path: /actuator/health, calls: [databases], counted: true }
  # Neither HttpURLConnection nor JdbcTemplate has a timeout.
  edge: { timeout: none, retry: { attempts: 0 } }
  # HikariConfig: maximumPoolSize and connectionTimeout. HikariPool connects on a thread of its own.
  pool: { size: 10, wait: 30s, awaitsServer: true }

# gunicorn 20.1 with sync workers, SQLAlchemy 1.4 and Requests.
- name: gunicorn
  service:
    concurrency: 1           # gunicorn/config.py: workers
    queue: 2048              # backlog
    workerTimeout: 30s       # timeout
    scrapesNeedWorker: true  # the metrics are a route of the application
    timesQueue: false        # a request waits in the listening socket
  edge: { timeout: none, retry: { attempts: 0 } }
  # QueuePool: pool_size 5 plus max_overflow 10, and timeout. A sync worker opens only one connection.
  pool: { size: 15, wait: 30s, idle: 1, perWorker: true }

# Go 1.19 with net/http and database/sql.
- name: go
  service:
    concurrency: 100000      # a goroutine for each connection
    cancelsWaits: true       # net/http cancels the context of a request whose connection closes
  edge: { timeout: none, retry: { attempts: 0 } }
  # sql.DB has no limit unless SetMaxOpenConns is called, and then waits until the context ends.
  pool: { wait: none, idle: 2 }  # defaultMaxIdleConns

# Frozen models pin the lines above. A second entry adds heaps and the lifetimes of connections.
- name: spring-boot
  service:
    onHeapFull: stall        # ExitOnOutOfMemoryError is off
    idleHeap: 32MiB          # assumed
  heap: { share: 25% }       # MaxRAMPercentage
  # Tomcat closes a connection after 100 requests, so calls to services keep resolving names.
  databaseEdge: &persistent { idleTimeout: none }
  cacheEdge: *persistent
- name: gunicorn
  databaseEdge: *persistent
  cacheEdge: *persistent
- name: go
  edge: { idleTimeout: 90s }  # DefaultTransport
  databaseEdge: *persistent
  cacheEdge: *persistent

# Node.js 20 with Express 5, express-prom-bundle 8, fetch, node-postgres 8 and ioredis 6.
- name: nodejs
  service:
    concurrency: 100000      # server.maxConnections is not set
    eventLoop: true
    countsAbandoned: as-499  # express-prom-bundle, if no headers were sent
    requestMemory: 16KiB     # assumed; a request with an empty handler holds 8.4 KiB
    onHeapFull: exit
  # undici: headersTimeout and keepAliveTimeout.
  edge: { timeout: 300s, retry: { attempts: 0 }, idleTimeout: 4s }
  # pg has no query_timeout. pg-pool: idleTimeoutMillis.
  databaseEdge: { timeout: none, retry: { attempts: 0 }, idleTimeout: 10s }
  # ioredis has no commandTimeout, and enableOfflineQueue is on.
  cacheEdge: { timeout: none, retry: { attempts: 0 }, idleTimeout: none, offlineQueue: true }
  # pg-pool: max, and no connectionTimeoutMillis. It reuses the newest connection, so the others expire.
  pool: { size: 10, wait: none, idle: 1 }
  heap: { share: 50%, max: 4GiB }  # V8's Heap::HeapSizeFromPhysicalMemory
