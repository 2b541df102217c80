package dev.skew.rehearse.runbook;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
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

  /** The built-in runbooks, by directory; loaded on first use because parsing is slow. */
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
        root ->
            Catalog.onClassPath(root).list(EntryKind.RUNBOOK).stream()
                .map(entry -> read(entry, text -> text))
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
      if (isAdapted) {
        Catalog.onClassPath(model.trainingDirectory())
            .find(EntryKind.RUNBOOK, given.name())
            .ifPresent(entry -> adapted.add(read(entry, monitoring.builtInQueries()::adapt)));
      } else {
        of(model).stream().filter(each -> each.name().equals(given.name())).forEach(adapted::add);
      }
    }
    return List.copyOf(adapted);
  }

  private static Runbook read(Catalog.Entry entry, UnaryOperator<String> adapt) {
    String file = entry.kind().directory() + entry.fileName();
    try {
      Runbook runbook = Runbook.read(file, adapt.apply(entry.text()), line -> Optional.empty());
      if (!runbook.name().equals(entry.name())) {
        throw new IllegalStateException(
            file + " must have the name of its runbook, " + runbook.name());
      }
      return runbook;
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in runbook: " + e.getMessage(), e);
    }
  }
}
