package dev.skew.rehearse.runbook;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.BuiltInQueries;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The runbooks that come with the program. */
public final class RunbookPack {

  private static final List<String> NAMES =
      List.of(
          "split-brain",
          "multiple-leaders",
          "impossible-timestamps",
          "duplicate-operations",
          "cascading-timeouts",
          "replication-lag",
          "conflicts",
          "byzantine-node",
          "member-down",
          "no-leader",
          "quorum-loss",
          "two-clusters",
          "etcd-quota",
          "certificates",
          "disk-full",
          "slow-disk",
          "low-memory",
          "unanswered-requests",
          "time-source",
          "several-faults",
          "mysql-failover",
          "replication-stopped",
          "replica-lag",
          "mysql-unreachable",
          "lock-waits",
          "mysql-disk",
          "compaction",
          "store-rebuild",
          "duplicate-writes",
          "timeout-chain");

  private RunbookPack() {}

  /** Reading them takes a while, and not every start needs them. */
  private static final class Shipped {

    static final List<Runbook> ALL = NAMES.stream().map(name -> read(name, text -> text)).toList();
  }

  /** All of them, what hurts most first. */
  public static List<Runbook> standard() {
    return Shipped.ALL;
  }

  /** With a team's own before them, or in the place of a shipped one of the same name. */
  public static List<Runbook> standardWith(List<Runbook> own) {
    Map<String, Runbook> all = new LinkedHashMap<>();
    own.forEach(each -> all.put(each.name(), each));
    standard().forEach(each -> all.putIfAbsent(each.name(), each));
    return List.copyOf(all.values());
  }

  /** Adapts the queries of the built-in runbooks among these to the monitoring profile. */
  static List<Runbook> adapted(List<Runbook> runbooks, Monitoring monitoring) {
    if (monitoring.profile().equals(MonitoringProfile.DEFAULT)) {
      return List.copyOf(runbooks);
    }
    BuiltInQueries queries = monitoring.builtInQueries();
    return runbooks.stream()
        .map(each -> standard().contains(each) ? read(each.name(), queries::adapt) : each)
        .toList();
  }

  private static Runbook read(String name, UnaryOperator<String> adapt) {
    String file = "runbooks/" + name + ".yml";
    try {
      String text = BundledText.read(RunbookPack.class, "/" + file);
      return Runbook.read(file, adapt.apply(text), line -> Optional.empty());
    } catch (BadFileException e) {
      throw new IllegalStateException("a shipped runbook is wrong: " + e.getMessage(), e);
    }
  }
}
