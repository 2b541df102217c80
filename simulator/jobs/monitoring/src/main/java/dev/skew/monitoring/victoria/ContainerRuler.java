package dev.skew.monitoring.victoria;

import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.routing.Alertmanagers;
import dev.skew.monitoring.ruler.DataSource;
import dev.skew.monitoring.ruler.DataSources;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.rules.RuleLoading;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A container that runs vmalert. */
record ContainerRuler(Container container) implements RuleLoading {
  private static final RemoteRuler.Omission OMISSION =
      new RemoteRuler.Omission(
          "no vmalert loads this file",
          "name the file with -rule and mount it at that path, or delete it");

  private ContainerFlags flags() {
    return new ContainerFlags(container);
  }

  PrometheusServer server(DataSources sources, Alertmanagers alertmanagers) {
    Origin origin = container.origin();
    List<Target> notifiers =
        flags().values("notifier.url").stream()
            .map(url -> Target.at(Address.parse(url), origin))
            .toList();
    PrometheusServer.Alerting alerting =
        new PrometheusServer.Alerting(
            hasNotifier(), notifiers, flags().labels("external.label"), Relabeling.NONE);
    PrometheusServer sender =
        new PrometheusServer(
            origin,
            this,
            List.of(),
            /* hasUnknownJobs= */ true,
            List.of(),
            alerting,
            Optional.of(container),
            Optional.empty());
    DataSource source =
        sources.at(
            flags().values("datasource.url").stream().findFirst().orElse(""), origin, origin);
    VmalertRules rules =
        new VmalertRules(
            this, alerting.externalLabels(), !flags().isOn(VmalertRules.NO_GROUP_LABEL_FLAG));
    return new RemoteRuler(rules, rule -> true, source, alertmanagers.of(sender), OMISSION)
        .toServer(origin, alerting, Optional.of(container));
  }

  private Conclusion hasNotifier() {
    if (flags().has("notifier.url")) {
      return Conclusion.YES;
    }
    Answer answer =
        flags().areComplete() && !flags().has("notifier.config") ? Answer.NO : Answer.UNKNOWN;
    return Conclusion.of(
        answer,
        Doubt.OUTSIDE_SETTINGS,
        container.origin().says(container.name() + " has no -notifier.url"));
  }

  @Override
  public Optional<Conclusion> loads(RuleUnit unit) {
    List<String> paths = container.pathsOf(unit.file().id());
    List<String> patterns = flags().values("rule");
    if (patterns.stream()
        .anyMatch(pattern -> paths.stream().anyMatch(ContainerFlags.glob(pattern)))) {
      return Optional.of(Conclusion.yes(container.origin().says("-rule matches the file")));
    }
    if (unit.form() != RuleUnit.Form.FILE) {
      return Optional.empty();
    }
    boolean isTemplate = paths.stream().anyMatch(path -> !FileNames.rendered(path).equals(path));
    if (isTemplate
        || !flags().areComplete()
        || !patterns.stream().allMatch(this::showsAllMatchesOf)) {
      return Optional.of(
          Conclusion.unknown(
              Doubt.UNPLACED_FILE,
              container
                  .origin()
                  .says("-rule may match the file, but no mount shows where it is placed")));
    }
    return Optional.of(
        Conclusion.no(
            container
                .origin()
                .says(
                    patterns.isEmpty()
                        ? container.name() + " has no -rule"
                        : "-rule has " + Listing.of(patterns, 6)),
            container
                .origin()
                .says(
                    container.name()
                        + (paths.isEmpty()
                            ? " does not mount the file"
                            : " mounts the file at " + paths.get(0)))));
  }

  /** A pattern can also be a URL, or have alternatives in braces. */
  private boolean showsAllMatchesOf(String pattern) {
    Stream<Mount> matched =
        container.mounts().stream()
            .filter(each -> ContainerFlags.glob(pattern).test(each.target()));
    return pattern.matches("/[\\w/.*?-]+")
        && Stream.concat(container.mountsAt(pattern).stream(), matched)
            .allMatch(each -> each.source().isPresent());
  }
}
