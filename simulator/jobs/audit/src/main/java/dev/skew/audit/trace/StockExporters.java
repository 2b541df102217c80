package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.MetadataAllowlist.Kind;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.chart.ExporterCharts;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.scrape.ExporterCatalog;
import dev.skew.observe.lint.ExporterMetrics;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what well-known exporters lack, unless the team has changed them or their series. */
public record StockExporters(PrometheusServer server, Wiring wiring) {
  /** From this version on, the stack has kube-state-metrics 2 and needs Kubernetes 1.16. */
  private static final int FIRST_CURRENT_STACK = 16;

  /** From this version on, the stack has at least kube-state-metrics 2.10. */
  private static final int FIRST_STACK_WITHOUT_METADATA = 52;

  private static final Pattern OF_METADATA = Pattern.compile("kube_[a-z]+_(label|annotation)s");

  /** A name that differs from that of an exporter's metric only by a slip. */
  Optional<Presence> checkSpelling(String metric) {
    boolean isListed =
        ExporterCatalog.about(metric).flatMap(each -> each.lifetimeOf(metric)).isPresent();
    if (metric.isEmpty() || isListed || ExporterMetrics.isKnown(metric) || mayAdd(Labels.NAME)) {
      return Optional.empty();
    }
    String prefix = metric.substring(0, metric.indexOf('_') + 1);
    return ExporterMetrics.CURRENT.stream()
        .filter(each -> each.startsWith(prefix) && Math.abs(each.length() - metric.length()) <= 1)
        .filter(each -> Spellings.isMisspelling(metric, each))
        .findFirst()
        .map(meant -> misspelled(metric, meant));
  }

  private static Presence misspelled(String metric, String meant) {
    boolean isEvident =
        Spellings.plain(metric).equals(Spellings.plain(meant))
            || ExporterMetrics.hasKnownSiblings(metric);
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.MISSING_SERIES,
            isEvident ? Level.WARNING : Level.NOTE,
            metric + " seems to be a misspelling of an exporter's metric",
            "write " + meant),
        List.of());
  }

  /** kube-state-metrics exports only the labels and annotations of objects that it is told to. */
  Optional<Presence> checkAllowlist(VectorSelector selector) {
    Matcher metadata = OF_METADATA.matcher(selector.metric());
    if (!metadata.matches() || !isOfCurrentStack()) {
      return Optional.empty();
    }
    String metric = selector.metric();
    Kind kind = metadata.group(1).equals(Kind.LABEL.word) ? Kind.LABEL : Kind.ANNOTATION;
    List<MetadataAllowlist> lists = stacks().map(each -> MetadataAllowlist.of(each, kind)).toList();
    boolean mayBeListed = lists.stream().anyMatch(list -> list.mayCover(metric));
    boolean hasEntries = lists.stream().anyMatch(list -> !list.entries().isEmpty());
    return selector.matchers().stream()
        .filter(each -> each.name().startsWith(kind.word + "_") && !each.matches(""))
        .map(LabelMatcher::name)
        .filter(label -> lists.stream().noneMatch(list -> list.mayCover(metric, label)))
        .filter(label -> !mayAdd(label))
        .findFirst()
        .or(() -> Optional.of(metric).filter(any -> !mayBeListed && omitsMetadata()))
        .map(name -> hasEntries ? unlisted(name, metric, kind) : withoutAllowlist(name, kind));
  }

  private Presence withoutAllowlist(String name, Kind kind) {
    return unexported(
        "kube-state-metrics exports no %s without an allowlist".formatted(name),
        kind,
        "sets no " + kind.chartKey);
  }

  private Presence unlisted(String name, String metric, Kind kind) {
    String resource = StateMetricsFlags.resourceOf(metric).orElse(metric);
    String lacking = name.equals(metric) ? resource : name + " for " + resource;
    return unexported(
        "the allowlist of %ss of kube-state-metrics lacks %s".formatted(kind.word, lacking),
        kind,
        "does not allow the %ss that the rule reads".formatted(kind.word));
  }

  private Presence unexported(String reason, Kind kind, String ofStack) {
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.MISSING_SERIES,
            knowsAllStateMetrics() ? Level.ERROR : Level.WARNING,
            reason,
            "list the %s under kube-state-metrics.%s in the values of the chart"
                .formatted(kind.word, kind.chartKey)),
        stacks().map(stack -> stack.origin().says(ofStack)).toList());
  }

  /**
   * Whether the metrics of labels and annotations have no series at all without an allowlist.
   * Before kube-state-metrics 2.10, they have the name and the namespace of each object.
   */
  private boolean omitsMetadata() {
    return !mayAdd(Labels.NAME)
        && stacks()
            .noneMatch(
                each ->
                    each.isBefore(FIRST_STACK_WITHOUT_METADATA)
                        || each.values().has(ExporterCharts.STATE_METRICS, "image", "tag"));
  }

  /** Whether only the stacks run kube-state-metrics, and the files have all of their values. */
  private boolean knowsAllStateMetrics() {
    return stacks()
            .allMatch(
                each ->
                    each.provenance().assumptions().isEmpty()
                        && !each.values().hasTemplatedKeys()
                        && each.values()
                            .part(ExporterCharts.STATE_METRICS)
                            .filter(ConfigFile::hasTemplatedKeys)
                            .isEmpty())
        && wiring.repository().releases().stream()
            .noneMatch(each -> each.chart().equals(ExporterCharts.STATE_METRICS))
        && wiring.cluster().workloads().stream()
            .noneMatch(
                each -> !each.isGenerated() && each.file().mentions(ExporterCharts.STATE_METRICS));
  }

  /** Whether the metrics of containers come from a current kubelet, with only its labels. */
  public boolean hasPlainKubelet() {
    return isOfCurrentStack() && !mayAdd("container_name");
  }

  private boolean isOfCurrentStack() {
    return server.rules() instanceof OperatorSelection
        && stacks().findAny().isPresent()
        && stacks().noneMatch(each -> each.isBefore(FIRST_CURRENT_STACK));
  }

  private Stream<Release> stacks() {
    return wiring.repository().releases().stream()
        .filter(each -> each.chart().equals(Release.STACK));
  }

  /** Whether relabeling or another source can give series a label. */
  private boolean mayAdd(String label) {
    return !server.otherSources().isEmpty()
        || server.jobs().stream().anyMatch(job -> job.metricRelabeling().mayWrite(label));
  }
}
