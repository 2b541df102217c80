package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.RowDecision.Part;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Impact;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.ClusterDescription;
import dev.skew.rehearse.incident.metrics.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The analysis of an incident's metrics, on the time axis of its timeline.
 *
 * @param start the time of offset 0
 * @param isAligned whether the timeline has timestamps; otherwise its start is assumed
 * @param overrides the user's command for each finding that no row describes, by index; can be
 *     empty
 */
record AlignedMetrics(
    Analysis analysis,
    List<Finding> findings,
    Instant start,
    boolean isAligned,
    Map<Integer, String> overrides) {

  /** Commands of rows this far outside the recorded period are still part of the run. */
  private static final long MARGIN_NANOS = Duration.ofHours(1).toNanos();

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  /** Rows that have only offsets start with the first fault in the metrics. */
  static AlignedMetrics of(
      Analysis analysis,
      List<Finding> findings,
      Map<Integer, String> overrides,
      Timeline timeline) {
    Instant assumed =
        analysis.findings().stream().findFirst().map(Finding::start).orElse(analysis.start());
    Instant start = timeline.start().orElse(assumed);
    if (Math.abs(Duration.between(start, analysis.start()).toDays()) > 365) {
      throw new IllegalArgumentException(
          "the timeline starts at %s, but the metrics at %s; use the metrics of the same incident"
              .formatted(start, analysis.start()));
    }
    boolean isAligned = timeline.start().isPresent() || timeline.rows().isEmpty();
    return new AlignedMetrics(
        analysis, List.copyOf(findings), start, isAligned, Map.copyOf(overrides));
  }

  /** The command for a finding that no row describes; empty if the user removed it. */
  Optional<Part> part(int index) {
    Finding finding = findings.get(index);
    String text = overrides.get(index);
    if (text == null) {
      return Optional.of(new Part(finding.command(), finding.kind().isAction(), false));
    }
    List<Part> parts = RowDecision.parse(text, Draft.Origin.CONFIRMED).parts();
    if (parts.size() > 1 || Commands.isEnd(text)) {
      throw new IllegalArgumentException("a fault in the metrics takes one chaos command");
    }
    return parts.stream().findFirst();
  }

  long offset(Instant time) {
    return Duration.between(start, time).toNanos();
  }

  boolean covers(long offsetNanos) {
    return offsetNanos >= offset(analysis.start()) && offsetNanos < offset(analysis.end());
  }

  boolean isNear(long offsetNanos) {
    return offsetNanos >= offset(analysis.start()) - MARGIN_NANOS
        && offsetNanos < offset(analysis.end()) + MARGIN_NANOS;
  }

  /** The recorded period, extended to the entries outside it. */
  IncidentWindow window(List<DraftEntry> entries) {
    long first = offset(analysis.start());
    long last = offset(analysis.end());
    for (DraftEntry entry : entries) {
      if (entry.evidence().isEmpty()) {
        first = Math.min(first, entry.atNanos() - MINUTE / 4);
        last = Math.max(last, covers(entry.atNanos()) ? last : entry.atNanos() + MINUTE);
      }
    }
    return new IncidentWindow(first, Duration.ofNanos(last - first));
  }

  List<DraftPlan.Setup> setup(IncidentWindow window, DraftInventory inventory) {
    List<DraftPlan.Setup> entries = new ArrayList<>();
    for (Analysis.Setup each : analysis.setup()) {
      Duration at = Duration.ofNanos(window.virtualNanos(offset(each.at())));
      if (inventory.hasNodesOf(each.command())) {
        entries.add(new DraftPlan.Setup(at, each.command(), each.reason()));
      }
    }
    return entries;
  }

  boolean hasServices() {
    return !analysis.cluster().services().isEmpty();
  }

  /**
   * The record of the impact, to be checked at the affected service if the scenario has it. The
   * faults of services reproduce symptoms, whatever caused them.
   */
  ImpactReplay replay(Impact impact, boolean hasFault, @Nullable TeamScenario team) {
    Set<String> services = analysis.cluster().services().keySet();
    Optional<String> affected = impact.affected().map(Fact::value);
    String service =
        (team == null ? affected.filter(services::contains) : affected.flatMap(team::serviceCalled))
            .orElse("");
    boolean isSymptom =
        !findings.isEmpty()
            && findings.stream().allMatch(each -> services.containsAll(each.nodes()));
    String note =
        "This is a symptom replay: the metrics show where the incident began, but not why.";
    return hasFault && isSymptom
        ? new ImpactReplay(
            impact,
            service,
            List.of(),
            List.of(),
            ReplayKind.SYMPTOM,
            List.of(note),
            Optional.empty())
        : ImpactReplay.without(impact, service, hasFault);
  }

  /** Says which of the user's nodes stand for the recorded servers that have a finding. */
  List<String> standIns() {
    return analysis.cluster().nodes().stream()
        .filter(node -> findings.stream().anyMatch(each -> each.nodes().contains(node.name())))
        .map(
            node ->
                "The recorded server %s is assumed to be %s of your scenario."
                    .formatted(node.instance(), node.name()))
        .toList();
  }

  void writeCluster(YamlWriter yaml) {
    analysis.cluster().sections().forEach((key, value) -> yaml.blankLine().put(key, value));
  }

  /** The recorded nodes, with the timeline's hosts matched to their names and addresses. */
  DraftInventory inventory(DraftInventory mentioned) {
    Set<String> hosts = mentioned.hosts().keySet();
    Map<String, Integer> sizes = new LinkedHashMap<>();
    Map<String, String> known = new HashMap<>();
    for (ClusterDescription.Node node : analysis.cluster().nodes()) {
      sizes.merge(node.role(), 1, Integer::sum);
      Stream.concat(Stream.of(node.instance()), node.aliases().stream())
          .map(name -> HostNames.shorten(name.toLowerCase(Locale.ROOT).replaceFirst(":\\d+$", "")))
          .forEach(
              name -> known.merge(name, node.name(), (one, other) -> one.equals(other) ? one : ""));
    }
    sizes.putAll(analysis.cluster().assumedNodes());
    sizes.putAll(analysis.cluster().services());
    Map<String, String> nodes = new LinkedHashMap<>();
    hosts.stream()
        .filter(host -> !known.getOrDefault(host, "").isEmpty())
        .forEach(host -> nodes.put(host, known.get(host)));
    List<String> assumptions = new ArrayList<>(analysis.assumptions());
    List<String> unknown =
        hosts.stream().filter(host -> !nodes.containsKey(host)).limit(10).toList();
    if (!unknown.isEmpty()) {
      assumptions.add(
          "The metrics have no server named %s, so rows about them get no suggestions."
              .formatted(String.join(", ", unknown)));
    }
    if (!isAligned) {
      assumptions.add("The rows have no timestamps; offset 0 is assumed to be " + start + ".");
    }
    String subject = DraftInventory.firstStore(sizes.keySet()).orElse("");
    return new DraftInventory(sizes, nodes, "", assumptions, List.of(), subject);
  }
}
