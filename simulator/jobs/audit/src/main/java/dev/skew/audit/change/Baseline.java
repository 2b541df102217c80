package dev.skew.audit.change;

import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tells the findings that a change adds from those that an earlier commit already had. */
public final class Baseline {
  /**
   * What two findings have to share, from the closest match to the loosest. Lines never count, and
   * messages can name files.
   */
  private static final List<Function<Occurrence, List<String>>> LIKENESSES =
      List.of(
          each -> List.of(each.path, each.finding.message()),
          each -> List.of(each.finding.message()),
          each -> List.of(each.path),
          each -> each.alert.isPresent() ? List.of() : List.of(each.path));

  private final Commit commit;
  private final IdentityHashMap<AuditFinding, List<AlertName>> added =
      new IdentityHashMap<>(); // never iterated

  /**
   * The commit that was audited.
   *
   * @param ref the branch, tag or commit that the user named
   */
  public record Commit(String ref, String hash, Coverage coverage) {}

  /**
   * What the commit had to lose.
   *
   * @param removedAlerts the names of its alerts that the change removes
   */
  public record Coverage(
      long wiredAlerts, long unknownAlerts, long jobs, List<String> removedAlerts) {}

  /** The findings in one state of a repository. */
  public record State(List<AuditFinding> findings, WorkTree tree) {}

  /** A finding as it concerns one alert, or a finding without alerts. */
  private record Occurrence(AuditFinding finding, Optional<AlertName> alert, String path) {
    Key key(Level level, List<String> likeness) {
      return new Key(finding.check(), level, alert.map(AlertName::name), likeness);
    }
  }

  private record Key(String check, Level level, Optional<String> alert, List<String> likeness) {}

  /** The occurrences that have no partner yet. */
  private record Unpaired(List<Occurrence> before, List<Occurrence> now) {}

  /** Pairs each earlier occurrence with at most one current one. The rest are new. */
  public Baseline(Commit commit, State before, State now) {
    this.commit = commit;
    Unpaired rest = new Unpaired(occurrences(before), occurrences(now));
    for (Function<Occurrence, List<String>> likeness : LIKENESSES) {
      rest = pair(rest, likeness);
    }
    for (Occurrence each : rest.now) {
      List<AlertName> alerts = added.computeIfAbsent(each.finding, key -> new ArrayList<>());
      each.alert.ifPresent(alerts::add);
    }
  }

  private static List<Occurrence> occurrences(State state) {
    List<Occurrence> all = new ArrayList<>();
    for (AuditFinding finding : state.findings) {
      String path = state.tree.pathOf(finding.place().source());
      if (finding.alerts().isEmpty()) {
        all.add(new Occurrence(finding, Optional.empty(), path));
      }
      finding.alerts().forEach(alert -> all.add(new Occurrence(finding, Optional.of(alert), path)));
    }
    return all;
  }

  /** A finding that has become weightier has no partner. */
  private static Unpaired pair(Unpaired all, Function<Occurrence, List<String>> likeness) {
    Map<Key, Deque<Occurrence>> earlier = new LinkedHashMap<>();
    for (Occurrence each : all.before) {
      earlier
          .computeIfAbsent(
              each.key(each.finding.level(), likeness.apply(each)), key -> new ArrayDeque<>())
          .add(each);
    }
    List<Occurrence> unpaired = new ArrayList<>();
    for (Occurrence each : all.now) {
      EnumSet.range(Level.ERROR, each.finding.level()).stream()
          .flatMap(level -> Stream.ofNullable(earlier.get(each.key(level, likeness.apply(each)))))
          .filter(partners -> !partners.isEmpty())
          .findFirst()
          .ifPresentOrElse(Deque::remove, () -> unpaired.add(each));
    }
    return new Unpaired(earlier.values().stream().flatMap(Deque::stream).toList(), unpaired);
  }

  public Commit commit() {
    return commit;
  }

  /** Whether a current finding is new, or affects an alert that it did not affect before. */
  public boolean isNew(AuditFinding finding) {
    return added.containsKey(finding);
  }

  public List<AlertName> newAlertsOf(AuditFinding finding) {
    return added.getOrDefault(finding, List.of());
  }
}
