package dev.skew.system.mysql.status;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.replica.Account;
import dev.skew.world.replica.ServerThread;
import dev.skew.world.replica.ServerThread.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The collector {@code info_schema.processlist}. A series exists only while a thread is in it. */
public final class ProcessListCollector {

  private static final String PREFIX = "mysql_info_schema_processlist_";

  private static final Metric THREADS =
      Metric.gauge(PREFIX + "threads", "Threads by command and state.");
  private static final Metric SECONDS =
      Metric.gauge(PREFIX + "seconds", "Total seconds that threads have been in their state.");
  private static final Metric BY_USER =
      Metric.gauge(PREFIX + "processes_by_user", "Threads by user.");
  private static final Metric BY_HOST =
      Metric.gauge(PREFIX + "processes_by_host", "Threads by client host.");

  private record Activity(String command, String state) {

    Labels labels() {
      return Labels.of("command", sanitized(command), "state", sanitized(state));
    }
  }

  private final LabelsCache<Activity> states = new LabelsCache<>(Activity::labels);
  private final LabelsCache<String> users = new LabelsCache<>(ProcessListCollector::ofUser);
  private final LabelsCache<String> hosts = new LabelsCache<>(ProcessListCollector::ofHost);

  void collect(MetricWriter page, List<ProcessList.Entry> threads) {
    Map<Activity, LongSummaryStatistics> byState = new LinkedHashMap<>();
    Map<String, Long> byUser = new TreeMap<>();
    Map<String, Long> byHost = new TreeMap<>();
    for (ProcessList.Entry thread : threads) {
      byState
          .computeIfAbsent(
              new Activity(thread.command(), thread.state()), key -> new LongSummaryStatistics())
          .accept(thread.seconds());
      byUser.merge(thread.user(), 1L, Long::sum);
      byHost.merge(thread.host(), 1L, Long::sum);
    }
    byState.forEach(
        (state, seconds) -> {
          page.count(THREADS, states.of(state), seconds.getCount());
          page.count(SECONDS, states.of(state), seconds.getSum());
        });
    byUser.forEach((user, count) -> page.count(BY_USER, users.of(user), count));
    byHost.forEach((host, count) -> page.count(BY_HOST, hosts.of(host), count));
  }

  /** Every series that can appear when these nodes connect. */
  public static List<Labels> possibleSeries(List<String> nodes) {
    List<Labels> series = new ArrayList<>();
    Stream.concat(
            Stream.of(State.values()).map(each -> new Activity(each.command(), each.text())),
            Stream.of(new Activity("Query", ProcessList.BUSY_COORDINATOR)))
        .map(Activity::labels)
        .forEach(
            labels -> {
              series.add(labels.with(Labels.NAME, THREADS.name()));
              series.add(labels.with(Labels.NAME, SECONDS.name()));
            });
    Stream.concat(
            Stream.of(Account.values()).map(Account::label), Stream.of(ServerThread.SYSTEM_USER))
        .forEach(user -> series.add(ofUser(user).with(Labels.NAME, BY_USER.name())));
    Stream.concat(
            nodes.stream(),
            Stream.of("", Account.REPORTS.externalHost(), Account.BATCH.externalHost()))
        .forEach(host -> series.add(ofHost(host).with(Labels.NAME, BY_HOST.name())));
    return series;
  }

  private static Labels ofUser(String user) {
    return Labels.of("mysql_user", user);
  }

  private static Labels ofHost(String host) {
    return Labels.of("client_host", host.isEmpty() ? "unknown" : host);
  }

  private static String sanitized(String text) {
    return text.isEmpty()
        ? "unknown"
        : text.toLowerCase(Locale.ROOT).replaceAll("[;()]", "").replace(' ', '_');
  }
}
