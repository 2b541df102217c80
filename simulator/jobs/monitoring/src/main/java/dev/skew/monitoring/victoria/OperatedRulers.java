package dev.skew.monitoring.victoria;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.ruler.DataSource;
import dev.skew.monitoring.ruler.DataSources;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.Relabeling;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compiles each VMAlert into a server. */
record OperatedRulers(
    Selection selection, DataSources sources, OperatedRouting routing, List<Objection> objections) {
  private static final RemoteRuler.Omission OMISSION =
      new RemoteRuler.Omission(
          "no VMAlert selects these rules",
          "give the resource the labels and the namespace that the VMAlert selects, or widen its selectors");

  List<PrometheusServer> compile() {
    return selection.all("VMAlert").stream().map(this::compile).toList();
  }

  private PrometheusServer compile(Manifest ruler) {
    ConfigFile spec = ruler.spec();
    List<ConfigFile> notifiers =
        Stream.concat(spec.part("notifier").stream(), spec.items("notifiers").stream()).toList();
    DataSource source =
        sources.at(
            spec.text("datasource", "url"),
            spec.originAt("datasource", "url"),
            ruler.file().origin());
    PrometheusServer.Alerting alerting =
        new PrometheusServer.Alerting(
            hasNotifier(ruler, notifiers),
            List.of(),
            spec.labels("externalLabels"),
            Relabeling.NONE);
    VmalertRules rules =
        new VmalertRules(
            unit -> loads(ruler, unit),
            alerting.externalLabels(),
            !spec.isTrue("extraArgs", VmalertRules.NO_GROUP_LABEL_FLAG));
    PrometheusServer server =
        new RemoteRuler(
                rules,
                rule -> true,
                source,
                routing.notifiedBy(notifiers, ruler.file().origin()),
                OMISSION)
            .toServer(spec.origin(), alerting, Optional.empty());
    objections.addAll(ResourceKeys.unknownIn(ruler, List.of(server.part())));
    return server;
  }

  private Optional<Conclusion> loads(Manifest ruler, RuleUnit unit) {
    ConfigFile spec = ruler.spec();
    Conclusion isRunning =
        spec.text("replicaCount").equals("0")
            ? Conclusion.no(spec.originAt("replicaCount").says(ruler + " has no replica"))
            : Conclusion.YES;
    return unit.resource()
        .filter(each -> List.of("VMRule", "PrometheusRule").contains(each.kind()))
        .map(
            resource ->
                selection
                    .selects(ruler, "rule", resource)
                    .and(isRunning)
                    .and(ResourceKeys.lacks(spec, "enforcedNamespaceLabel")));
  }

  private static Conclusion hasNotifier(Manifest ruler, List<ConfigFile> notifiers) {
    ConfigFile spec = ruler.spec();
    if (spec.isTrue("extraArgs", "notifier.blackhole")) {
      return Conclusion.no(
          spec.originAt("extraArgs", "notifier.blackhole").says("discards the alerts of " + ruler));
    }
    if (spec.has("notifierConfigRef")
        || spec.has("extraArgs", "notifier.url")
        || spec.has("extraArgs", "notifier.config")) {
      return Conclusion.unknown(
          Doubt.OUTSIDE_SETTINGS,
          spec.origin().says(ruler + " takes its notifiers from a Secret or a flag"));
    }
    return notifiers.isEmpty()
        ? ruler.provenance().qualify(Conclusion.no(spec.origin().says(ruler + " has no notifier")))
        : Conclusion.YES;
  }
}
