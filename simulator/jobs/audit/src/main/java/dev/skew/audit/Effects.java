package dev.skew.audit;

import dev.skew.audit.change.Answers;
import dev.skew.audit.finding.Stage;
import dev.skew.audit.trace.Environment;
import dev.skew.audit.trace.Reliance;
import dev.skew.audit.trace.Trace;
import dev.skew.audit.trace.TracedAlert;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Derives the answers for each alert from the findings, and tells each finding its alerts. */
final class Effects {
  private static final Comparator<AlertPath> BY_PROGRESS =
      Comparator.comparing(AlertPath::isWired)
          .thenComparingLong(
              path -> path.stages().takeWhile(each -> each.answer() == Answer.YES).count());

  private final List<Impact> impacts;
  private final Map<Stage, BrokenParts> broken = new EnumMap<>(Stage.class);

  /** The answers on one way, and the findings that harm it. */
  private record Outcome(AlertPath path, List<Impact> causes) {
    boolean isClear() {
      return path.isWired().isPossible() && causes.stream().noneMatch(Impact::isDefect);
    }
  }

  Effects(List<Impact> impacts) {
    this.impacts = impacts;
  }

  /**
   * An environment such as that for development may lose an alert on purpose. The answer is that of
   * the best way, unless a defect loses the alert in an environment for which no other makes up.
   */
  AlertPath applyTo(TracedAlert alert) {
    List<Outcome> outcomes = alert.traces().stream().map(this::outcome).toList();
    List<Environment> environments = Environment.ofWays(alert.traces());
    List<Environment> clear =
        IntStream.range(0, outcomes.size())
            .filter(i -> outcomes.get(i).isClear())
            .mapToObj(environments::get)
            .toList();
    List<Outcome> lost = new ArrayList<>();
    for (int i = 0; i < outcomes.size(); i++) {
      Outcome outcome = outcomes.get(i);
      Environment own = environments.get(i);
      boolean isSpared = clear.stream().anyMatch(each -> each.makesUpFor(own));
      outcome.causes.forEach(impact -> impact.add(alert.name(), isSpared));
      if (!isSpared && !clear.isEmpty() && outcome.causes.stream().anyMatch(Impact::isDefect)) {
        lost.add(outcome);
      }
    }
    return Collections.max(
        (lost.isEmpty() ? outcomes : lost).stream().map(Outcome::path).toList(), BY_PROGRESS);
  }

  Answers.Alert answersFor(TracedAlert alert) {
    return new Answers.Alert(
        alert.name(),
        alert.traces().stream()
            .map(each -> new Answers.Way(each, outcome(each).path.stages().toList()))
            .toList());
  }

  Conclusion survivalOfScrape(Reliance reliance) {
    return brokenAt(Stage.SCRAPE).damageTo(reliance).survival();
  }

  private Outcome outcome(Trace trace) {
    List<Impact> causes = new ArrayList<>();
    Conclusion loaded = conclude(trace, Stage.LOAD, causes);
    Conclusion scraped = conclude(trace, Stage.SCRAPE, causes);
    Conclusion matches = conclude(trace, Stage.MATCH, causes);
    Conclusion arrives = conclude(trace, Stage.DELIVER, causes);
    List<String> receivers = arrives.isPossible() ? trace.delivery().receivers() : List.of();
    return new Outcome(
        new AlertPath(trace.alert(), loaded, scraped, matches, arrives, receivers), causes);
  }

  private Conclusion conclude(Trace trace, Stage stage, List<Impact> causes) {
    BrokenParts.Damage damage = brokenAt(stage).damageTo(trace.relianceAt(stage));
    causes.addAll(damage.causes());
    return trace.conclusionAt(stage).and(damage.survival());
  }

  private BrokenParts brokenAt(Stage stage) {
    return broken.computeIfAbsent(stage, key -> new BrokenParts(key, impacts));
  }
}
