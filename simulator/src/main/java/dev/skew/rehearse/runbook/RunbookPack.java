package dev.skew.rehearse.runbook;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** The built-in runbooks. */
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

  /** By directory; loaded on first use because parsing is slow. */
  private static final Map<String, List<Runbook>> BUILT_IN = new ConcurrentHashMap<>();

  private RunbookPack() {}

  /** All built-in runbooks, most severe first. */
  public static List<Runbook> standard() {
    return of(Model.DEFAULT);
  }

  /** The runbooks of a model. A frozen model lacks those that were added after its release. */
  public static List<Runbook> of(Model model) {
    return BUILT_IN.computeIfAbsent(
        model.trainingDirectory(),
        directory ->
            NAMES.stream()
                .filter(name -> RunbookPack.class.getResource(directory + file(name)) != null)
                .map(name -> read(model, name, text -> text))
                .toList());
  }

  /** The team's runbooks followed by the built-in ones, which they replace by name. */
  public static List<Runbook> standardWith(List<Runbook> custom) {
    Map<String, Runbook> all = new LinkedHashMap<>();
    custom.forEach(each -> all.put(each.name(), each));
    standard().forEach(each -> all.putIfAbsent(each.name(), each));
    return List.copyOf(all.values());
  }

  /**
   * Replaces the built-in runbooks among these with those of the run's model, and adapts their
   * queries to the monitoring profile.
   */
  static List<Runbook> adapted(List<Runbook> runbooks, Monitoring monitoring) {
    Model model = monitoring.scenario().model();
    boolean isAdapted = !monitoring.profile().equals(MonitoringProfile.DEFAULT);
    List<Runbook> adapted = new ArrayList<>();
    for (Runbook given : runbooks) {
      if (!standard().contains(given)) {
        adapted.add(given);
        continue;
      }
      of(model).stream()
          .filter(each -> each.name().equals(given.name()))
          .map(
              each ->
                  isAdapted ? read(model, each.name(), monitoring.builtInQueries()::adapt) : each)
          .forEach(adapted::add);
    }
    return List.copyOf(adapted);
  }

  private static String file(String name) {
    return "runbooks/" + name + ".yml";
  }

  private static Runbook read(Model model, String name, UnaryOperator<String> adapt) {
    String file = file(name);
    try {
      String text = BundledText.read(RunbookPack.class, model.trainingDirectory() + file);
      return Runbook.read(file, adapt.apply(text), line -> Optional.empty());
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in runbook: " + e.getMessage(), e);
    }
  }
}
