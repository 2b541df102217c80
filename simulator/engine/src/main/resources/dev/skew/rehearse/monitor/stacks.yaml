# The signs by which skew init, check and tune recognize the runtime of an application.
#
#   shows      only this stack has the sign
#   suggests   it is the usual stack with the sign, and is chosen as an assumption
#   hints      many stacks have the sign, so nothing is chosen
#   excludes   the application has another kind of server, whatever else it shows
#
# A sign is a regular expression for a whole metric name, variable name, image or command. The first group of a
# pattern under `sizes` is a number, in a command or in NAME=value. `health`, `workers` and `pool` repeat the runtime's defaults.
- runtime: spring-boot
  health: /actuator/health
  workers: 200
  pool: 10
  shows:
    # Micrometer's TomcatMetrics, and Actuator's own meters.
    metric: tomcat_(threads_\w+_threads|sessions_\w+_(sessions|total|seconds))|spring_(data|security)_\w+|application_(started|ready)_time_seconds
    variable: SPRING_(PROFILES|DATASOURCE|APPLICATION|CONFIG|JPA|THREADS)_\w+|SERVER_TOMCAT_\w+|MANAGEMENT_ENDPOINTS?_\w+|MANAGEMENT_SERVER_PORT
    command: .*(-(-|D)(spring|server\.tomcat|management\.server)\.|org\.springframework\.boot\.loader\.|spring-boot:run|bootRun).*
  suggests:
    # Micronaut and Quarkus have these too.
    metric: http_server_requests_seconds(_\w+)?|hikaricp_connections\w*
    image: .*spring-?boot.*
  hints:
    image: (.*/)?(openjdk|eclipse-temurin|amazoncorretto|tomcat)([:@].*)?
  excludes:
    metric: (reactor_netty_http_server|jetty|undertow|worker_pool)_\w+
    variable: (QUARKUS|MICRONAUT|SPRING_WEBFLUX|SPRING_R2DBC|SERVER_(JETTY|UNDERTOW|NETTY))_\w+
  sizes:
    # A data source with its own prefix. SpringSettings reads the standard properties.
    pool: ['hikari\.maximum-pool-size=(\d+)']

- runtime: gunicorn
  workers: 1
  pool: 15
  shows:
    # gunicorn/instrument/statsd.py, through statsd_exporter.
    metric: gunicorn_(workers|requests?|log)(_\w+)?
    variable: GUNICORN_\w+
    command: (.*[\s/"'])?gunicorn(\s.*)?
  suggests:
    # prometheus_flask_exporter and django-prometheus, which work under any WSGI server.
    metric: flask_(http_request_\w+|exporter_info)|django_(http|db)_\w+
    image: .*gunicorn.*
  hints:
    variable: DJANGO_SETTINGS_MODULE|FLASK_APP
    image: (.*/)?python([:@].*)?
  excludes:
    metric: uwsgi_\w+
    variable: UWSGI_\w+
    image: .*(uvicorn|uwsgi|meinheld).*
    command: (.*[\s/"'=])?(uvicorn|uwsgi|daphne|hypercorn|waitress|gevent|eventlet|tornado|aiohttp|runserver|flask run|celery)\b.*
  sizes:
    # gunicorn/config.py: an option overrides WEB_CONCURRENCY.
    workers: ['(?:gunicorn|GUNICORN_CMD_ARGS)\b.*[\s="''](?:-w ?|--workers[= ])(\d+)', '^WEB_CONCURRENCY=(\d+)']
    threads: ['(?:gunicorn|GUNICORN_CMD_ARGS)\b.*--threads[= ](\d+)']

- runtime: go
  workers: 100000
  shows:
    # client_golang's collectors.NewDBStatsCollector.
    metric: go_sql_\w+
    command: (.*[\s/"'])?go run\s.*
  suggests:
    # A sidecar or an exporter in the same job has these too.
    metric: go_(goroutines|info|memstats_\w+|gc_duration_seconds(_\w+)?)
    variable: GIN_MODE
    image: (.*/)?golang([:@].*)?
  hints:
    variable: GOMAXPROCS|GOMEMLIMIT|GOGC

- runtime: nodejs
  workers: 100000
  pool: 10
  shows:
    # prom-client's collectDefaultMetrics.
    metric: nodejs_(eventloop|heap|gc|active|version|external)_\w+
    command: (.*[\s/"'])?(node(js)?\s(.*\s)?\S+\.[cm]?[jt]s|(npm|yarn|pnpm)( run)? start\S*|pm2-runtime|nodemon|ts-node|(nest|next) start)([\s"'].*)?
  suggests:
    # Other stacks set these to build their assets.
    variable: NODE_(ENV|OPTIONS)
    command: (\S*/)?node(js)?\s.*
    # Not calico/node.
    image: ((.*/)?(library|bitnami|distroless|chainguard|docker\.io)/)?node(js\d*(-debian\d+)?)?([:@].*)?
  excludes:
    variable: RAILS_ENV|RACK_ENV|DJANGO_SETTINGS_MODULE
