package dev.skew.audit.finding;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A defect or a remark.
 *
 * @param check the name of the check that reports it
 * @param place where to repair it
 * @param broken the parts that it stops from working. An alert that depends on one is not wired if
 *     this is an error, and unknown otherwise.
 * @param alerts the alerts that it affects. The audit adds those that depend on a broken part.
 * @param page explains the check; a path in the distribution
 */
public record AuditFinding(
    String check,
    Level level,
    Origin place,
    String message,
    List<Part> broken,
    List<AlertName> alerts,
    List<Fact> evidence,
    String fix,
    String page) {

  public AuditFinding {
    broken = List.copyOf(broken);
    alerts = alerts.stream().distinct().toList();
    evidence = evidence.stream().distinct().toList();
    if (level == Level.ERROR && evidence.stream().anyMatch(Fact::isAssumed)) {
      throw new IllegalArgumentException("an error cannot rest on an assumption: " + message);
    }
  }

  public AuditFinding breaking(List<Part> parts) {
    return new AuditFinding(check, level, place, message, parts, alerts, evidence, fix, page);
  }

  public AuditFinding breaking(Part part) {
    return breaking(List.of(part));
  }

  /** Names alerts that are harmed although they stay wired, such as a page that goes to a chat. */
  public AuditFinding affecting(List<AlertName> affected) {
    return new AuditFinding(check, level, place, message, broken, affected, evidence, fix, page);
  }

  /** An assumption makes an error a warning. */
  public AuditFinding because(List<Fact> facts) {
    boolean isWeakened = level == Level.ERROR && facts.stream().anyMatch(Fact::isAssumed);
    return new AuditFinding(
        check,
        isWeakened ? Level.WARNING : level,
        place,
        message,
        broken,
        alerts,
        Stream.concat(evidence.stream(), facts.stream()).toList(),
        fix,
        page);
  }

  public AuditFinding because(Fact fact) {
    return because(List.of(fact));
  }

  /** Makes it a note if there is a doubt. */
  public AuditFinding unless(Optional<Fact> doubt) {
    return doubt.map(fact -> asNote().because(fact)).orElse(this);
  }

  public AuditFinding at(Origin other) {
    return new AuditFinding(check, level, other, message, broken, alerts, evidence, fix, page);
  }

  public AuditFinding asNote() {
    return new AuditFinding(check, Level.NOTE, place, message, broken, alerts, evidence, fix, page);
  }

  private boolean isAtPlace(Fact fact) {
    return fact.origin().equals(place);
  }

  /**
   * Gives each cause one finding with all of its alerts, and sorts the weightiest first. Findings
   * on several lines of a file become one if their alerts or their evidence still show each line.
   */
  public static List<AuditFinding> merge(List<AuditFinding> findings) {
    record Cause(String check, Level level, String message, String fix, String file, int line) {}
    Map<Cause, List<AuditFinding>> byCause = new LinkedHashMap<>();
    for (AuditFinding each : findings) {
      boolean isAtRule = each.alerts.size() == 1 && each.alerts.get(0).origin().equals(each.place);
      boolean listsPlace = each.evidence.stream().anyMatch(each::isAtPlace);
      Cause cause =
          new Cause(
              each.check,
              each.level,
              each.message,
              each.fix,
              each.place.source(),
              isAtRule || listsPlace ? 0 : each.place.line());
      byCause.computeIfAbsent(cause, key -> new ArrayList<>()).add(each);
    }
    return byCause.values().stream()
        .map(
            same ->
                same.get(0)
                    .affecting(same.stream().flatMap(each -> each.alerts.stream()).toList())
                    .because(same.stream().flatMap(each -> each.evidence.stream()).toList()))
        .sorted(Comparator.comparing(AuditFinding::level).thenComparing(AuditFinding::place))
        .toList();
  }

  /** Puts some facts before the other evidence. */
  public AuditFinding startingWith(List<Fact> facts) {
    List<Fact> all = Stream.concat(facts.stream(), evidence.stream()).toList();
    return new AuditFinding(check, level, place, message, broken, alerts, all, fix, page);
  }

  /** The finding as evidence for something else. */
  public Fact asFact() {
    return place.says(message + " (" + check + ")");
  }
}
