package dev.skew.monitoring.prometheus;

import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.AnsibleTasks;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import java.util.List;
import java.util.Optional;

/** Compares {@code rule_files} with the paths at which Ansible installs files. */
record InstalledRules(ConfigFile config, Optional<Container> container, AnsibleTasks tasks) {
  private static final Fact IS_ONLY_PATH =
      Origin.ASSUMED.says("Prometheus sees a rule file only where its Ansible task installs it");

  /** Returns empty unless the destinations of the configuration and of the file settle it. */
  Optional<Conclusion> loads(String id) {
    List<String> homes =
        container
            .map(each -> List.of(each.configurationPath()))
            .orElseGet(() -> destinationsOf(config.id()));
    List<String> paths = destinationsOf(id);
    if (homes.size() != 1 || paths.isEmpty()) {
      return Optional.empty();
    }
    String home = homes.get(0);
    List<String> patterns =
        config.itemsOrPlaceholder("rule_files").stream()
            .map(each -> FileNames.resolve(home, each.text()))
            .toList();
    if (patterns.isEmpty() || patterns.stream().anyMatch(Placeholders::areIn)) {
      return Optional.empty();
    }
    Fact listed = config.originAt("rule_files").says("rule_files has " + Listing.of(patterns, 6));
    Fact installed =
        tasks.installing(id).get(0).origin().says("installs the file at " + Listing.of(paths, 6));
    if (patterns.stream().anyMatch(each -> paths.stream().anyMatch(FileNames.glob(each)))) {
      return Optional.of(Conclusion.yes(listed, installed));
    }
    // A pattern outside the directory of the configuration can be a path in a container.
    return patterns.stream().allMatch(each -> each.startsWith(FileNames.directory(home)))
        ? Optional.of(Conclusion.no(listed, installed, IS_ONLY_PATH))
        : Optional.empty();
  }

  /** The paths at which the server sees a file; none unless all are known. */
  private List<String> destinationsOf(String id) {
    List<AnsibleTasks.Task> all = tasks.installing(id);
    if (container.isPresent()) {
      List<String> paths = container.get().pathsOf(id);
      boolean areKnown =
          all.stream().allMatch(each -> each.path().isPresent())
              && paths.stream().noneMatch(Placeholders::areIn);
      return areKnown ? paths : List.of();
    }
    return all.stream().allMatch(each -> each.destination().isPresent())
        ? all.stream().flatMap(each -> each.destination().stream()).distinct().toList()
        : List.of();
  }
}
