package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.ScrapeConfigReader;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compiles what a Prometheus of the operator does with its alerts. */
record OperatedAlerting(OperatorSelection server) {
  private static final String FURTHER_ALERTMANAGERS = "additionalAlertManagerConfigs";
  private static final String FURTHER_STEPS = "additionalAlertRelabelConfigs";

  PrometheusServer.Alerting compile() {
    Optional<List<ConfigFile>> further =
        new SecretLists(server.deployment()).of(server.spec(), FURTHER_ALERTMANAGERS);
    List<ConfigFile> plain = further.orElse(List.of());
    List<Target> targets =
        plain.stream()
            .flatMap(each -> ScrapeConfigReader.targets(each, PartialLabels.NONE).stream())
            .toList();
    return new PrometheusServer.Alerting(
        isConfigured(further.isEmpty() || !targets.isEmpty()),
        targets,
        externalLabels(),
        relabeling(plain));
  }

  private List<ConfigFile> services() {
    return server.spec().items("alerting", "alertmanagers");
  }

  private Conclusion isConfigured(boolean hasFurther) {
    ConfigFile spec = server.spec();
    Origin place = spec.originAt("alerting");
    if (hasFurther || !services().isEmpty()) {
      return Conclusion.yes(place.says("names an Alertmanager"));
    }
    if (Placeholders.areIn(spec.text("alerting") + spec.text("alerting", "alertmanagers"))) {
      return Conclusion.unknown(Doubt.TEMPLATED_VALUE, place.says("has a placeholder"));
    }
    return server.unlessOverridden(
        "alerting", Conclusion.no(place.says("gives the server no Alertmanager")));
  }

  /** The operator's labels take precedence. It removes that of the replica from alerts. */
  private PartialLabels externalLabels() {
    ConfigFile spec = server.spec();
    PartialLabels labels =
        spec.labels("externalLabels")
            .without(List.of(spec.textOr("replicaExternalLabelName", "prometheus_replica")));
    String own = spec.textOr("prometheusExternalLabelName", "prometheus");
    if (!own.isEmpty()) {
      labels =
          labels.with(
              own, Identity.of(server.manifest(), server.deployment().overlays()).qualifiedName());
    }
    boolean mayHaveMore =
        server.deployment().overlays().mayPatch(server.manifest(), "externalLabels")
            || !spec.text("externalLabels").isEmpty();
    return mayHaveMore ? labels.opened() : labels;
  }

  /** Each Alertmanager can have further steps. With several, their result is not followed. */
  private Relabeling relabeling(List<ConfigFile> plainAlertmanagers) {
    Optional<List<ConfigFile>> shared =
        new SecretLists(server.deployment()).of(server.spec(), FURTHER_STEPS);
    List<ConfigFile> own = new ArrayList<>();
    services().stream()
        .flatMap(each -> each.items("alertRelabelings").stream())
        .forEach(step -> own.add(PlainKeys.of(step).toFile(step)));
    plainAlertmanagers.forEach(each -> own.addAll(each.items("alert_relabel_configs")));
    if (shared.isEmpty() || (!own.isEmpty() && services().size() + plainAlertmanagers.size() > 1)) {
      return Relabeling.unknown(server.spec().originAt(FURTHER_STEPS));
    }
    return Relabeling.read(Stream.concat(shared.get().stream(), own.stream()).toList());
  }
}
