package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.ZoneDemand;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.Trees;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules of a workload that spread its own pods over zones, or confine them to some. */
record ZoneRules(Source workload) {

  private static final List<String> KEYS =
      List.of(Node.ZONE, "failure-domain.beta.kubernetes.io/zone");
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

  ZoneDemand demand(int replicas) {
    boolean isSpread = !spreads().isEmpty() || !preferences().isEmpty() || requiresOwnZone();
    int least = isSpread ? 2 : 1;
    for (YamlValue spread : spreads()) {
      least = Math.max(least, ManifestPlatform.count(spread.at("minDomains")));
    }
    return new ZoneDemand(
        allowed(), excluded(), requiresOwnZone() ? Math.max(least, replicas) : least);
  }

  /** The zones to which it is confined; empty if it can use all. */
  List<String> among(List<String> zones) {
    return demand(1).among(zones);
  }

  /** The fields of a pod's spec, for the labels that pods and nodes have in a scenario. */
  Map<String, Object> fields(List<String> zones) {
    if (zones.isEmpty()) {
      return Map.of();
    }
    List<Object> required = requiresOwnZone() ? List.of(term(Map.of())) : List.of();
    List<Map<String, Object>> preferred =
        preferences().stream()
            .map(
                each ->
                    Entries.of(
                        "weight",
                        (long) ManifestPlatform.count(each.at("weight")),
                        "podAffinityTerm",
                        term(Map.of())))
            .toList();
    Object apart = Entries.ifAny(REQUIRED, required, PREFERRED, preferred);
    return Entries.of(
        "affinity",
            Entries.ifAny("nodeAffinity", nodeAffinity(among(zones)), "podAntiAffinity", apart),
        "topologySpreadConstraints",
            spreads().stream()
                .map(each -> term(PodDraft.copy(each, "maxSkew", "whenUnsatisfiable")))
                .toList());
  }

  private Object term(Map<String, Object> further) {
    Map<String, Object> term =
        Entries.of(
            "topologyKey",
            Node.ZONE,
            "labelSelector",
            Trees.nest(List.of("matchLabels", "app"), workload.name()));
    term.putAll(further);
    return term;
  }

  private static @Nullable Object nodeAffinity(List<String> zones) {
    Object expression = Entries.of("key", Node.ZONE, "operator", "In", "values", zones);
    Object terms = List.of(Entries.of("matchExpressions", List.of(expression)));
    return zones.isEmpty() ? null : Trees.nest(List.of(REQUIRED, "nodeSelectorTerms"), terms);
  }

  private List<YamlValue> spreads() {
    return workload.template().itemsAt("spec", "topologySpreadConstraints").stream()
        .filter(this::separatesOwnPods)
        .toList();
  }

  private boolean requiresOwnZone() {
    return antiAffinities(REQUIRED).anyMatch(this::separatesOwnPods);
  }

  private List<YamlValue> preferences() {
    return antiAffinities(PREFERRED)
        .filter(each -> separatesOwnPods(each.at("podAffinityTerm")))
        .toList();
  }

  private Stream<YamlValue> antiAffinities(String kind) {
    return workload.template().itemsAt("spec", "affinity", "podAntiAffinity", kind).stream();
  }

  /** A term without a selector matches no pod. */
  private boolean separatesOwnPods(@Nullable YamlValue term) {
    if (term == null
        || !KEYS.contains(term.textAt("topologyKey"))
        || term.at("labelSelector") == null) {
      return false;
    }
    YamlValue labels = term.at("labelSelector", "matchLabels");
    return (labels == null || labels.peekEntries().isEmpty() || workload.hasLabels(labels))
        && term.itemsAt("labelSelector", "matchExpressions").stream()
            .allMatch(this::matchesOwnPods);
  }

  private boolean matchesOwnPods(YamlValue expression) {
    String label = workload.label(expression.textAt("key"));
    return switch (expression.textAt("operator")) {
      case "In" -> values(expression).anyMatch(label::equals);
      case "NotIn" -> values(expression).noneMatch(label::equals);
      case "Exists" -> !label.isEmpty();
      case "DoesNotExist" -> label.isEmpty();
      default -> false;
    };
  }

  /** A node has to match only one of the terms, so a term without zones allows all. */
  private List<String> allowed() {
    List<String> selected =
        names(KEYS.stream().map(key -> workload.template().textAt("spec", "nodeSelector", key)));
    List<List<String>> terms = zonesByTerm("In");
    return !selected.isEmpty() || terms.contains(List.of())
        ? selected
        : terms.stream().flatMap(List::stream).distinct().toList();
  }

  private List<String> excluded() {
    List<List<String>> terms = zonesByTerm("NotIn");
    return terms.stream()
        .flatMap(List::stream)
        .distinct()
        .filter(zone -> terms.stream().allMatch(each -> each.contains(zone)))
        .toList();
  }

  private List<List<String>> zonesByTerm(String operator) {
    return workload
        .template()
        .itemsAt("spec", "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms")
        .stream()
        .map(term -> zonesIn(term, operator))
        .toList();
  }

  private static List<String> zonesIn(YamlValue term, String operator) {
    return names(
        term.itemsAt("matchExpressions").stream()
            .filter(
                each ->
                    KEYS.contains(each.textAt("key")) && each.textAt("operator").equals(operator))
            .flatMap(ZoneRules::values));
  }

  private static Stream<String> values(YamlValue expression) {
    return expression.itemsAt("values").stream().map(YamlValue::textAt);
  }

  /** Leaves out the variables of templates. */
  private static List<String> names(Stream<String> labels) {
    return labels.filter(each -> each.matches("[\\w.-]{1,58}")).map(ZoneDemand::nameOf).toList();
  }
}
