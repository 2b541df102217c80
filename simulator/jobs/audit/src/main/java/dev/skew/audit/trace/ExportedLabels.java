package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.scrape.ExporterCatalog;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;

/** Finds the values of labels that a stock exporter does not give a metric. */
record ExportedLabels(ExporterCatalog catalog, List<Installation> installations) {
  /** Where the documentation of node_exporter has had a container mount the root of its host. */
  private static final List<String> MOUNTED_ROOTS = List.of("/rootfs", "/host", "/host/root");

  Optional<Presence> check(String metric, LabelMatcher matcher) {
    if (matcher.isNegated() || matcher.matches("") || Placeholders.areIn(matcher.value())) {
      return Optional.empty();
    }
    if (metric.startsWith("node_filesystem_") && matcher.name().equals("mountpoint")) {
      return checkRoot(matcher);
    }
    List<String> values = catalog.valuesOf(metric, matcher.name());
    if (values.isEmpty() || values.stream().anyMatch(matcher::matches)) {
      return Optional.empty();
    }
    return missing(
        installations.stream().anyMatch(Installation::isFork) ? Level.NOTE : Level.WARNING,
        "%s gives %s no %s".formatted(catalog.exporter().title(), metric, matcher),
        "select one of " + String.join(", ", values),
        List.of());
  }

  /** The flag {@code --path.rootfs} removes its path from the names of mount points. */
  private Optional<Presence> checkRoot(LabelMatcher matcher) {
    String path = matcher.value();
    if (!MOUNTED_ROOTS.contains(path)
        || installations.stream()
            .anyMatch(each -> each.container().filter(one -> mayShow(path, one)).isPresent())) {
      return Optional.empty();
    }
    boolean areKnown =
        installations.stream()
            .allMatch(each -> each.container().isPresent() && each.settings().isPresent());
    return missing(
        areKnown ? Level.WARNING : Level.NOTE,
        "no node_exporter in these files calls the root of its host " + path,
        "select mountpoint=\"/\", unless your hosts have a file system at " + path,
        installations.stream()
            .flatMap(each -> each.container().stream())
            .map(each -> each.origin().says("does not report that mount point"))
            .toList());
  }

  private static boolean mayShow(String path, Container container) {
    boolean isRemoved =
        container
            .option("--path.rootfs")
            .filter(root -> FileNames.resolve("/", root).equals(path))
            .isPresent();
    return !isRemoved && (container.hasOtherFiles() || !container.mountsAt(path).isEmpty());
  }

  private static Optional<Presence> missing(
      Level level, String reason, String fix, List<Fact> evidence) {
    return Optional.of(
        Presence.missing(
            new Presence.Gap(Presence.Cause.MISSING_SERIES, level, reason, fix), evidence));
  }
}
