package dev.skew.rehearse.tune;

import dev.skew.world.plugin.Plugins;
import java.util.Comparator;
import java.util.List;

/** The plans of all systems. */
public final class Plans {
  public static final List<PlannedSystem> ALL =
      Plugins.of(TuningSupport.class).stream()
          .flatMap(each -> each.plans().stream())
          .sorted(Comparator.comparing(PlannedSystem::subject))
          .toList();

  private Plans() {}

  static int indexOf(String label) {
    return ALL.stream().map(PlannedSystem::label).toList().indexOf(label);
  }

  public static PlannedSystem about(PlannedSystem.Subject subject) {
    return ALL.stream().filter(each -> each.subject() == subject).findFirst().orElseThrow();
  }
}
