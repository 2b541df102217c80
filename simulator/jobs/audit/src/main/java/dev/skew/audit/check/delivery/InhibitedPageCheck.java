package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.routing.RoutingSources;
import dev.skew.observe.pager.Inhibition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reports the inhibitions that mute alerts for the wrong reason. */
record InhibitedPageCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings = new ArrayList<>();
    for (RoutedTree tree : RoutedTree.allOf(inspection).toList()) {
      List<Inhibition> rules = tree.router().routing().inhibitions();
      List<Inhibitor> firing =
          rules.isEmpty() ? List.of() : Inhibitor.allOf(tree, inspection.wiring());
      for (int i = 0; i < rules.size(); i++) {
        RoutingSources.Entry entry = tree.router().inhibitionSources().get(i);
        if (entry.applies().answer() == Answer.YES) {
          findings.addAll(check(tree, rules.get(i), entry.origin(), firing));
        }
      }
    }
    return findings;
  }

  private List<AuditFinding> check(
      RoutedTree tree, Inhibition rule, Origin place, List<Inhibitor> firing) {
    Map<String, List<Inhibitor>> sources = sourcesOf(rule, firing);
    List<AuditFinding> findings = new ArrayList<>();
    for (RoutedAlert target : tree.loaded().toList()) {
      if (target.labels().satisfy(rule.target()) != Answer.YES || target.receivers().isEmpty()) {
        continue;
      }
      List<Inhibitor> candidates = sources.getOrDefault(bucket(rule, target.name()), List.of());
      Optional<AuditFinding> finding =
          candidates.stream()
              .filter(each -> each.isHeartbeat() && each.mutes(rule, target.labels()) == Answer.YES)
              .findFirst()
              .map(each -> permanent(rule, place, each, target));
      if (finding.isEmpty() && target.isUrgent()) {
        finding =
            candidates.stream()
                .filter(
                    each -> !each.isHeartbeat() && each.mutes(rule, target.labels()).isPossible())
                .flatMap(each -> occasional(rule, place, each, target).stream())
                .min(Comparator.comparing(AuditFinding::level))
                .map(each -> each.affecting(List.of(target.name())));
      }
      finding.ifPresent(findings::add);
    }
    return findings;
  }

  /** Keeps one of the sources that the rule cannot tell apart. */
  private static Map<String, List<Inhibitor>> sourcesOf(Inhibition rule, List<Inhibitor> firing) {
    record Effect(PartialLabels compared, Answer isTarget, boolean isHeartbeat, boolean isMinor) {}
    Map<String, List<Inhibitor>> sources = new TreeMap<>();
    Set<Effect> seen = new HashSet<>(); // never iterated
    for (Inhibitor each : firing) {
      PartialLabels labels = each.labels();
      if (labels.satisfy(rule.source()) == Answer.YES
          && seen.add(
              new Effect(
                  labels.keeping(rule.equal()),
                  labels.satisfy(rule.target()),
                  each.isHeartbeat(),
                  each.isMinor()))) {
        sources.computeIfAbsent(bucket(rule, each.name()), key -> new ArrayList<>()).add(each);
      }
    }
    return sources;
  }

  private static String bucket(Inhibition rule, AlertName alert) {
    return rule.equal().contains("alertname") ? alert.name() : "";
  }

  private AuditFinding permanent(
      Inhibition rule, Origin place, Inhibitor source, RoutedAlert target) {
    boolean isIntended = target.isInformational() || RoutedTree.namesAlerts(rule.target());
    AuditFinding finding =
        info.at(
                place,
                isIntended ? Level.NOTE : Level.ERROR,
                target.isUrgent()
                    ? "this rule always mutes urgent alerts"
                    : "this rule always mutes alerts",
                "exclude the heartbeat from the source matchers")
            .because(source.says("matches the source, and always fires"));
    boolean mutesAllSeries =
        target.trace().delivery().variants().stream()
            .allMatch(each -> source.mutes(rule, each.labels()) == Answer.YES);
    return mutesAllSeries
        ? finding.breaking(target.trace().part())
        : finding.asNote().affecting(List.of(target.name()));
  }

  private Optional<AuditFinding> occasional(
      Inhibition rule, Origin place, Inhibitor source, RoutedAlert target) {
    if (source.isMinor()) {
      return Optional.of(
          info.at(
                  place,
                  RoutedTree.namesAlerts(rule.source()) ? Level.NOTE : Level.WARNING,
                  "this rule lets an alert that is not urgent mute urgent ones",
                  "check that source and target are not swapped, or restrict the source to urgent alerts")
              .because(source.says("matches the source")));
    }
    if (!rule.equal().isEmpty()
        && rule.equal().stream()
            .allMatch(name -> source.labels().lacks(name) && target.labels().lacks(name))) {
      return Optional.of(
          info.note(
                  place,
                  "equal does not restrict this rule, because a label that both alerts lack counts as equal",
                  "name labels that the alerts have")
              .because(source.says("has no " + String.join(" or ", rule.equal()))));
    }
    return Optional.empty();
  }
}
