package dev.skew.audit.change;

import dev.skew.audit.finding.AlertName;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the objects of a cluster that an alert selects by name among the metrics of
 * kube-state-metrics, and that a change renames or removes.
 */
record LostObjects(Comparison comparison, Comparison.Passage passage) {
  private static final List<String> WORKLOADS =
      List.of("Deployment", "StatefulSet", "DaemonSet", "Rollout");

  /** An object as kube-state-metrics names it. */
  private record Identity(String kind, String name, Optional<String> namespace) {}

  private record Stated(Identity identity, String path, Origin origin) {}

  Optional<Loss> find() {
    return Selectors.keptIn(passage).stream().flatMap(each -> lossOf(each).stream()).findFirst();
  }

  private Optional<Loss> lossOf(VectorSelector selector) {
    String[] words = selector.metric().split("_", -1);
    if (words.length < 3 || !words[0].equals("kube")) {
      return Optional.empty();
    }
    String kind = words[1];
    String label = kind.equals("job") ? "job_name" : kind;
    if (Selectors.demandsOf(selector)
        .noneMatch(each -> each.name().equals(label) && !each.value().equals(".+"))) {
      return Optional.empty();
    }
    Predicate<Stated> isSelected =
        each ->
            each.identity.kind.equalsIgnoreCase(kind)
                && PartialLabels.ANY
                    .with("namespace", each.identity.namespace)
                    .with(label, each.identity.name)
                    .satisfy(selector.matchers())
                    .isPossible();
    List<Stated> earlier = objectsOf(comparison.before(), kind);
    List<Stated> current = objectsOf(comparison.now(), kind);
    List<Stated> gone = without(earlier, current).stream().filter(isSelected).toList();
    List<Stated> added = without(current, earlier);
    if (gone.isEmpty() || added.stream().anyMatch(isSelected)) {
      return Optional.empty();
    }
    for (Stated object : gone) {
      Optional<Stated> successor =
          added.stream().filter(each -> replaces(each, object)).findFirst();
      if (successor.isPresent() && Placeholders.isLiteral(object.identity.name)) {
        return Optional.of(loss(object, successor));
      }
    }
    return current.stream().anyMatch(isSelected)
        ? Optional.empty()
        : Optional.of(loss(gone.get(0), Optional.empty()));
  }

  private static boolean replaces(Stated successor, Stated gone) {
    Identity added = successor.identity;
    Identity earlier = gone.identity;
    return added.kind.equals(earlier.kind)
        ? (successor.path.equals(gone.path) || added.name.startsWith(earlier.name))
        : (added.name.equals(earlier.name) && WORKLOADS.contains(earlier.kind));
  }

  /** The objects of a kind, and the workloads, of which one kind can replace another. */
  private static List<Stated> objectsOf(Answers answers, String kind) {
    Wiring wiring = answers.wiring();
    return wiring.repository().manifests().stream()
        .filter(each -> each.kind().equalsIgnoreCase(kind) || WORKLOADS.contains(each.kind()))
        .filter(each -> !each.isGenerated() && !wiring.overlays().isPatch(each))
        .map(
            each ->
                new Stated(
                    new Identity(
                        each.kind(),
                        each.name(),
                        wiring.overlays().namespaceOf(each).filter(Placeholders::isLiteral)),
                    answers.revision().pathOf(each.file().origin()),
                    each.file().originAt("metadata", "name")))
        .toList();
  }

  private static List<Stated> without(List<Stated> objects, List<Stated> others) {
    Set<Identity> known = others.stream().map(Stated::identity).collect(Collectors.toSet());
    return objects.stream().filter(each -> !known.contains(each.identity)).toList();
  }

  /** A chart or another repository may now create an object that is merely gone. */
  private Loss loss(Stated object, Optional<Stated> successor) {
    String effect =
        "%s the %s %s, which is selected by %s"
            .formatted(
                successor.isPresent() ? "replaces" : "removes",
                object.identity.kind,
                object.identity.name,
                Loss.ALERTS);
    AlertName alert = passage.current().name();
    return new Loss(
        successor.isPresent() ? Loss.Kind.REGRESSION : Loss.Kind.UNDECIDED,
        effect,
        object.identity.name,
        List.of(alert),
        List.of(),
        List.of(alert.origin().says("depends on its kind, name and namespace")),
        List.of(object.origin),
        successor.stream().map(Stated::origin).toList());
  }
}
