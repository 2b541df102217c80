package dev.skew.observe.dashboard;

import static dev.skew.observe.dashboard.AppQueries.ANY_STATUS;
import static dev.skew.observe.dashboard.AppQueries.FAILED;
import static dev.skew.observe.dashboard.AppQueries.either;
import static dev.skew.observe.dashboard.AppQueries.quantile;
import static dev.skew.observe.dashboard.AppQueries.rate;
import static dev.skew.observe.dashboard.AppQueries.ratio;
import static dev.skew.observe.dashboard.AppQueries.served;
import static dev.skew.observe.dashboard.AppQueries.sum;
import static dev.skew.observe.dashboard.AppQueries.withApp;
import static dev.skew.observe.dashboard.AppQueries.withStatus;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows the rate, errors and latency of services, and the saturation of what they depend on. */
final class ServicesDashboard {

  private static final String APP = "app";
  private static final String OWN_JOB = "job=\"service\"";

  private static final Limits ERROR_LIMITS = Limits.above(0.01, 0.05, 0.1);
  private static final Limits REJECTION_LIMITS = Limits.warnAbove(0.1);
  private static final Limits SATURATION_LIMITS = Limits.above(0.8, 0.95, Double.POSITIVE_INFINITY);
  private static final Limits ALERT_ABOVE_ZERO = Limits.above(0, 0, Double.POSITIVE_INFINITY);
  private static final double DAY_SECONDS = 86_400;

  private ServicesDashboard() {}

  /** All panels but the first are omitted if they have no data. */
  static List<Panel> panels(DashboardQuerier querier) {
    Stream<Panel> optional =
        Stream.of(
            endpoints(querier),
            dependencies(querier),
            workers(querier),
            pools(querier),
            caches(querier),
            queues(querier),
            consumers(querier),
            jobs(querier),
            probes(querier),
            ChangeMarkers.panel(querier));
    return Stream.concat(
            Stream.of(services(querier)), optional.filter(panel -> !panel.rows().isEmpty()))
        .toList();
  }

  private static Panel services(DashboardQuerier querier) {
    UnaryOperator<String> responses =
        codes -> withStatus(codes, status -> rate(APP, served("count", status)));
    return querier.table(
        "services",
        "Services",
        labels -> labels.get(APP),
        new Column("rate", Unit.PER_SECOND, rate(APP, served("count"))),
        new Column(
            "errors",
            Unit.SHARE,
            ERROR_LIMITS,
            ratio(responses.apply(FAILED), responses.apply(ANY_STATUS))),
        new Column("p50", Unit.SECONDS, quantile(0.5, APP, served("bucket"))),
        new Column("p99", Unit.SECONDS, quantile(0.99, APP, served("bucket"))),
        new Column(
            "instances up",
            Unit.SHARE,
            Limits.below(1, 0.5),
            "avg by (app) (%s)".formatted(withApp("up{" + OWN_JOB + "}"))));
  }

  private static Panel endpoints(DashboardQuerier querier) {
    String by = "app, http_request_method, http_route";
    String series = "http_server_request_duration_seconds_%s{http_route!=\"\"%s}";
    String all = rate(by, series.formatted("count", ""));
    UnaryOperator<String> responses =
        codes -> withStatus(codes, status -> rate(by, series.formatted("count", ", " + status)));
    UnaryOperator<String> share =
        codes -> ratio(responses.apply(codes), responses.apply(ANY_STATUS));
    return querier.table(
        "endpoints",
        "Endpoints",
        labels ->
            labels.get(APP)
                + " "
                + labels.get("http_request_method")
                + " "
                + labels.get("http_route"),
        new Column("rate", Unit.PER_SECOND, all),
        new Column("errors", Unit.SHARE, ERROR_LIMITS, share.apply(FAILED)),
        new Column("4xx", Unit.SHARE, REJECTION_LIMITS, share.apply("4..")),
        new Column("p99", Unit.SECONDS, quantile(0.99, by, series.formatted("bucket", ""))));
  }

  private static Panel dependencies(DashboardQuerier querier) {
    String by = "app, server_address";
    String all = sum(by, withPoolTimeouts(called("count", OWN_JOB)));
    String failed =
        sum(by, withPoolTimeouts(called("count", OWN_JOB, "error_type=~\"5..|429|[^0-9].*\"")));
    String rejected = rate(by, called("count", OWN_JOB, "error_type=~\"4..\""));
    return querier.table(
        "dependencies",
        "Dependencies",
        labels -> labels.get(APP) + " -> " + labels.get("server_address"),
        new Column("rate", Unit.PER_SECOND, all),
        new Column("errors", Unit.SHARE, ERROR_LIMITS, ratio(failed, all)),
        new Column("4xx", Unit.SHARE, REJECTION_LIMITS, ratio(rejected, all)),
        new Column("p99", Unit.SECONDS, quantile(0.99, by, called("bucket", OWN_JOB))));
  }

  /** A call that gets no connection is never attempted, so only its pool counts it. */
  private static String withPoolTimeouts(String attempts) {
    return """
        rate(%s[1m])
          or label_replace(rate(db_client_connection_timeouts_total{%s}[1m]),
            "server_address", "$1", "db_client_connection_pool_name", "(.+)")"""
        .formatted(attempts, OWN_JOB);
  }

  private static String called(String part, String... matchers) {
    return either("http_client_request", "db_client_operation", part, matchers);
  }

  private static Panel workers(DashboardQuerier querier) {
    return querier.table(
        "workers",
        "Workers",
        labels -> labels.get(APP),
        new Column(
            "busy",
            Unit.SHARE,
            SATURATION_LIMITS,
            sum(APP, "app_workers_busy") + "\n/ " + sum(APP, "app_workers_max")),
        new Column("queued", Unit.COUNT, sum(APP, "app_requests_queued")));
  }

  private static Panel pools(DashboardQuerier querier) {
    String pool = "db_client_connection_pool_name";
    String by = "app, " + pool;
    String used = sum(by, "db_client_connection_count{db_client_connection_state=\"used\"}");
    return querier.table(
        "pools",
        "Connection Pools",
        labels -> labels.get(APP) + " -> " + labels.get(pool),
        new Column(
            "in use",
            Unit.SHARE,
            SATURATION_LIMITS,
            used + "\n/ " + sum(by, "db_client_connection_max")),
        new Column("waiting", Unit.COUNT, sum(by, "db_client_connection_pending_requests")),
        new Column(
            "p99 wait",
            Unit.SECONDS,
            Limits.warnAbove(0.1),
            quantile(0.99, by, "db_client_connection_wait_time_seconds_bucket")),
        new Column(
            "timeouts",
            Unit.PER_SECOND,
            ALERT_ABOVE_ZERO,
            rate(by, "db_client_connection_timeouts_total")));
  }

  private static Panel caches(DashboardQuerier querier) {
    String all = rate("cache", "cache_lookups_total");
    return querier.table(
        "caches",
        "Caches",
        labels -> labels.get("cache"),
        new Column(
            "hit ratio",
            Unit.SHARE,
            Limits.warnBelow(0.5),
            ratio(rate("cache", "cache_lookups_total{result=\"hit\"}"), all)),
        new Column("lookups", Unit.PER_SECOND, all),
        new Column("entries", Unit.COUNT, sum("cache", "cache_entries")));
  }

  private static Panel queues(DashboardQuerier querier) {
    String by = "queue";
    return querier.table(
        "queues",
        "Message Queues",
        labels -> labels.get(by),
        new Column("depth", Unit.COUNT, sum(by, "queue_messages")),
        new Column(
            "oldest",
            Unit.SECONDS,
            Limits.above(60, 300, Double.POSITIVE_INFINITY),
            "max by (queue) (queue_oldest_message_age_seconds)"),
        new Column("published", Unit.PER_SECOND, rate(by, "queue_messages_published_total")),
        new Column("acknowledged", Unit.PER_SECOND, rate(by, "queue_messages_acknowledged_total")),
        new Column("redelivered", Unit.PER_SECOND, rate(by, "queue_messages_redelivered_total")),
        new Column(
            "dead letters (1h)",
            Unit.COUNT,
            Limits.warnAbove(0),
            sum(by, "increase(queue_messages_dead_lettered_total[1h])")));
  }

  private static Panel consumers(DashboardQuerier querier) {
    String queue = "messaging_destination_name";
    String by = "app, " + queue;
    String series = "messaging_process_duration_seconds_";
    String all = rate(by, series + "count");
    return querier.table(
        "consumers",
        "Consumers",
        labels -> labels.get(queue) + " -> " + labels.get(APP),
        new Column("rate", Unit.PER_SECOND, all),
        new Column(
            "errors",
            Unit.SHARE,
            ERROR_LIMITS,
            ratio(rate(by, series + "count{error_type!=\"\"}"), all)),
        new Column("p99", Unit.SECONDS, quantile(0.99, by, series + "bucket")));
  }

  private static Panel jobs(DashboardQuerier querier) {
    String by = "app, job_name";
    String max = "max by (" + by + ") (%s)";
    return querier.table(
        "jobs",
        "Scheduled Jobs",
        labels -> labels.get(APP) + " " + labels.get("job_name"),
        new Column("running", Unit.COUNT, sum(by, "job_running")),
        new Column(
            "since success",
            Unit.SECONDS,
            "time() - " + max.formatted(withApp("job_last_success_timestamp_seconds > 0"))),
        new Column(
            "last duration", Unit.SECONDS, max.formatted(withApp("job_last_duration_seconds"))),
        new Column(
            "failures (24h)",
            Unit.COUNT,
            Limits.warnAbove(0),
            sum(by, "increase(job_runs_total{result=\"failure\"}[24h])")));
  }

  private static Panel probes(DashboardQuerier querier) {
    return querier.table(
        "probes",
        "Probes",
        labels -> labels.get("instance"),
        new Column(
            "succeeded",
            Unit.SHARE,
            Limits.below(1, 0.5),
            "avg by (instance) (avg_over_time(probe_success[1m]))"),
        new Column("status", Unit.COUNT, "max by (instance) (probe_http_status_code)"),
        new Column("duration", Unit.SECONDS, "max by (instance) (probe_duration_seconds)"),
        new Column(
            "certificate expires in",
            Unit.SECONDS,
            Limits.below(14 * DAY_SECONDS, DAY_SECONDS),
            "min by (instance) (probe_ssl_earliest_cert_expiry) - time()"));
  }
}
