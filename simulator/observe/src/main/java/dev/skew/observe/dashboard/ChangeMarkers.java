package dev.skew.observe.dashboard;

import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Finds releases and configuration changes in what the processes export about themselves. */
final class ChangeMarkers {
  static final List<String> COLUMNS = List.of("ago", "instances");

  /** What a deployment adds to the names of its pods. */
  static final String POD_SUFFIX = "-[4-9bcdf]+-[a-z0-9]{5}";

  private static final String BUILD = "app_build_info";
  private static final String REVISION = "app_config_revision";
  private static final String WINDOW = "[6h]";

  /** Has a series just after an instance's version has changed, or a pod has brought a new one. */
  static final String RELEASES =
      """
      count by (app, version) (app_build_info unless app_build_info offset 1m
        and on (instance) (last_over_time(app_build_info[5m] offset 1m) unless app_build_info))
      or (count by (app, version) (app_build_info) unless on (app, version) app_build_info offset 1m
        and on (app) app_build_info offset 1m)""";

  static final String RECONFIGURATIONS =
      """
      count by (app) (app_config_revision > app_config_revision offset 1m)
      or max by (app) (app_config_revision) != max by (app) (app_config_revision offset 1m)""";

  private static final Pattern POD = Pattern.compile(".+" + POD_SUFFIX + "(:.*)?");

  /** The same change on another instance belongs to one rollout if it follows within this time. */
  private static final long ROLLOUT_GAP_MILLIS = 120_000;

  private static final int MAX_ROWS = 20;

  private ChangeMarkers() {}

  /** One sample of an instance. */
  private record Seen(long atMillis, Labels labels, double value) {}

  /** A change that reached one or more instances. */
  private static final class Rollout {
    final String subject;
    final String query;
    final long firstMillis;
    final Set<String> instances = new TreeSet<>();
    long lastMillis;

    Rollout(String subject, String query, long firstMillis) {
      this.subject = subject;
      this.query = query;
      this.firstMillis = firstMillis;
    }
  }

  /** The latest changes, newest first, with the time since the first scrape that showed each. */
  static List<Row> rows(DashboardQuerier querier) {
    List<Rollout> rollouts = new ArrayList<>();
    find(
        querier,
        BUILD,
        (before, now) -> {
          String version = now.labels().get("version");
          if (!version.equals(before.labels().get("version"))) {
            add(rollouts, version, RELEASES, now);
          }
        });
    find(
        querier,
        REVISION,
        (before, now) -> {
          if (now.value() > before.value() || (now.value() < before.value() && isOfPod(now))) {
            add(rollouts, "configuration", RECONFIGURATIONS, now);
          }
        });
    double nowSeconds = querier.value("time()");
    return rollouts.stream()
        .sorted(Comparator.comparingLong(rollout -> -rollout.firstMillis))
        .limit(MAX_ROWS)
        .map(rollout -> row(querier, rollout, nowSeconds))
        .toList();
  }

  private static boolean isOfPod(Seen seen) {
    return POD.matcher(seen.labels().get("instance")).matches();
  }

  /**
   * Visits each sample together with the previous one of its instance, in time order. A pod takes
   * the place of another, so its first sample follows that of a pod from before its rollout.
   */
  private static void find(DashboardQuerier querier, String metric, BiConsumer<Seen, Seen> visit) {
    List<Seen> all = new ArrayList<>();
    for (PromqlResult.Points series : querier.series(metric + WINDOW)) {
      for (int i = 0; i < series.samples().size(); i++) {
        all.add(
            new Seen(series.samples().millisAt(i), series.labels(), series.samples().valueAt(i)));
      }
    }
    all.sort(Comparator.comparingLong(Seen::atMillis));
    Map<String, Seen> latest = new HashMap<>(); // never iterated
    Map<String, Seen> newestPod = new HashMap<>(); // by app; never iterated
    Map<String, Seen> replaced = new HashMap<>(); // by app; never iterated
    for (Seen now : all) {
      Seen before = latest.put(now.labels().get("instance"), now);
      if (before == null && isOfPod(now)) {
        String app = DashboardQuerier.asExported(now.labels()).get("app");
        Seen newest = newestPod.put(app, now);
        if (newest != null && !isSame(newest, now)) {
          replaced.put(app, newest);
          before = newest;
        } else if (newest != null && now.atMillis() - newest.atMillis() <= ROLLOUT_GAP_MILLIS) {
          before = replaced.get(app);
        } else {
          replaced.remove(app);
        }
      }
      if (before != null) {
        visit.accept(before, now);
      }
    }
  }

  private static boolean isSame(Seen one, Seen other) {
    return one.value() == other.value()
        && one.labels().get("version").equals(other.labels().get("version"));
  }

  private static void add(List<Rollout> rollouts, String change, String query, Seen seen) {
    String subject = DashboardQuerier.asExported(seen.labels()).get("app") + " " + change;
    String instance = seen.labels().get("instance");
    Rollout rollout = null;
    for (Rollout each : rollouts) {
      rollout = each.subject.equals(subject) ? each : rollout;
    }
    if (rollout == null
        || rollout.instances.contains(instance)
        || seen.atMillis() - rollout.lastMillis > ROLLOUT_GAP_MILLIS) {
      rollout = new Rollout(subject, query, seen.atMillis());
      rollouts.add(rollout);
    }
    rollout.instances.add(instance);
    rollout.lastMillis = seen.atMillis();
  }

  private static Row row(DashboardQuerier querier, Rollout rollout, double nowSeconds) {
    return new Row(
        rollout.subject,
        List.of(
            new Figure(
                nowSeconds - (double) rollout.firstMillis / 1e3, Unit.SECONDS, Limits.NONE, ""),
            querier
                .unevaluated(Unit.COUNT, Limits.NONE, rollout.query)
                .withValue(rollout.instances.size())),
        "");
  }
}
