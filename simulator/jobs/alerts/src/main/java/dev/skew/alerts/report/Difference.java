package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.GroupResult;
import dev.skew.alerts.tuning.Tuning.OldRule;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.alerts.tuning.Tuning.Scores;
import dev.skew.judge.score.Detection;
import dev.skew.judge.statistics.ScoreText;
import dev.skew.judge.verdict.Verdict;
import dev.skew.judge.verdict.Verdict.Detected;
import dev.skew.judge.verdict.Verdict.Kind;
import dev.skew.kernel.text.Keyword;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Score;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.promql.PromqlEngine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the result for a rule or a fault differs from that of the older rules.
 *
 * @param group empty if there is only one
 */
public record Difference(
    Direction direction, Subject subject, String name, String group, String before, String after) {
  /** Smaller changes in the time to detect can come from the phase of an evaluation. */
  private static final double MIN_SECONDS = 45;

  private static final String ABSENT = "no such rule";

  /** Which of the two results is preferable. */
  public enum Direction implements Keyword {
    WORSE,
    BETTER,
    CHANGED
  }

  /** What a difference is about. */
  public enum Subject implements Keyword {
    RULE,
    FAULT
  }

  /** How a set of rules responds to a fault. A higher rank is a stronger response. */
  private record Response(int rank, String verb, Detection found) {
    static Optional<Response> of(Scores scores, NamedFault fault) {
      return Stream.of(
              of(3, "pages", scores.paged(), fault),
              of(2, "warns", scores.notified(), fault),
              of(1, "reaches nobody", scores.fired(), fault))
          .flatMap(Optional::stream)
          .findFirst();
    }

    private static Optional<Response> of(int rank, String verb, Score score, NamedFault fault) {
      return FaultResponse.detection(score, fault).map(found -> new Response(rank, verb, found));
    }

    double seconds() {
      return found.medianSeconds();
    }

    String text() {
      return "%s after %s%s"
          .formatted(
              verb,
              ScoreText.delay(seconds()),
              found.detectedCount() < found.total()
                  ? " in %d of %d".formatted(found.detectedCount(), found.total())
                  : "");
    }
  }

  /** The differences of a tuning from its older rules, worse ones first. */
  public static List<Difference> in(Tuning tuning) {
    List<Difference> all = new ArrayList<>();
    boolean isGrouped = tuning.groups().size() > 1;
    tuning.against().ifPresent(old -> all.addAll(rules(tuning.rules(), old.rules(), isGrouped)));
    for (GroupResult group : tuning.groups()) {
      for (NamedFault fault : group.scores().fired().detections().keySet()) {
        group
            .old()
            .flatMap(old -> fault(fault, isGrouped ? group.name() : "", old, group.scores()))
            .ifPresent(all::add);
      }
    }
    all.sort(Comparator.comparing(Difference::direction));
    return all;
  }

  /** Pairs rules by name. Rules of one name are paired by what else they have in common. */
  private static List<Difference> rules(
      List<RuleTuning> rules, List<OldRule> old, boolean isGrouped) {
    List<OldRule> unpaired = new ArrayList<>(old);
    Map<String, OldRule> pairs = new HashMap<>();
    for (int required = 2; required >= 0; required--) {
      for (RuleTuning rule : rules) {
        for (int i = 0; i < unpaired.size() && !pairs.containsKey(rule.name()); i++) {
          if (likeness(rule, unpaired.get(i)) >= required) {
            pairs.put(rule.name(), unpaired.remove(i));
          }
        }
      }
    }
    List<Difference> all = new ArrayList<>();
    for (RuleTuning rule : rules) {
      String group = isGrouped ? rule.facts().group() : "";
      Optional<Verdict> before = Optional.ofNullable(pairs.get(rule.name())).map(OldRule::verdict);
      rule(rule.name(), group, before, Optional.of(rule.verdict())).ifPresent(all::add);
    }
    for (OldRule rule : unpaired) {
      String group = isGrouped ? rule.facts().group() : "";
      rule(rule.name(), group, Optional.of(rule.verdict()), Optional.empty()).ifPresent(all::add);
    }
    return all;
  }

  /** Returns a negative number for different rules. */
  private static int likeness(RuleTuning rule, OldRule old) {
    if (!rule.rule().name().equals(old.rule().name())
        || !rule.facts().group().equals(old.facts().group())) {
      return -1;
    }
    String expression = PromqlEngine.format(rule.rule().expression());
    return (PagingPolicy.severityOf(rule.rule()).equals(PagingPolicy.severityOf(old.rule()))
            ? 1
            : 0)
        + (expression.equals(PromqlEngine.format(old.rule().expression())) ? 1 : 0);
  }

  private static Optional<Difference> rule(
      String name, String group, Optional<Verdict> before, Optional<Verdict> after) {
    Optional<Kind> was = before.map(Verdict::kind);
    Optional<Kind> is = after.map(Verdict::kind);
    boolean isUnknown =
        Stream.of(was, is).flatMap(Optional::stream).anyMatch(each -> !each.isConclusive());
    int gain = Integer.compare(rank(is), rank(was));
    if (was.equals(is)) {
      gain = gain(before.orElseThrow().detected(), after.orElseThrow().detected());
      if (gain == 0) {
        return Optional.empty();
      }
    } else if (isUnknown && was.filter(Kind::isProblem).isPresent()) {
      gain = 0;
    }
    return Optional.of(
        new Difference(direction(gain), Subject.RULE, name, group, text(before), text(after)));
  }

  private static int rank(Optional<Kind> verdict) {
    return verdict.map(Difference::merit).orElse(0);
  }

  private static int merit(Kind verdict) {
    if (verdict == Kind.DETECTS) {
      return 1;
    }
    if (verdict == Kind.NOISY) {
      return -1;
    }
    return verdict.isProblem() ? -2 : 0;
  }

  /** Losing a fault outweighs gaining one, which outweighs any change in speed. */
  private static int gain(List<Detected> before, List<Detected> after) {
    Map<String, Double> seconds = new HashMap<>();
    after.forEach(each -> seconds.put(each.fault(), each.seconds()));
    if (!before.stream().map(Detected::fault).allMatch(seconds::containsKey)) {
      return -1;
    }
    return after.size() > before.size()
        ? 1
        : before.stream()
            .mapToInt(each -> speed(each.seconds(), seconds.getOrDefault(each.fault(), 0.0)))
            .filter(each -> each != 0)
            .min()
            .orElse(0);
  }

  private static int speed(double before, double after) {
    return Math.abs(before - after) < MIN_SECONDS ? 0 : Double.compare(before, after);
  }

  private static String text(Optional<Verdict> verdict) {
    return verdict
        .map(
            each ->
                each.kind() != Kind.DETECTS
                    ? each.kind().text()
                    : "detects %s after %s%s"
                        .formatted(
                            each.detected().get(0).fault(),
                            ScoreText.delay(each.detected().get(0).seconds()),
                            each.detected().size() == 1
                                ? ""
                                : " and " + (each.detected().size() - 1) + " more"))
        .orElse(ABSENT);
  }

  private static Optional<Difference> fault(
      NamedFault fault, String group, Scores old, Scores current) {
    Optional<Response> before = Response.of(old, fault);
    Optional<Response> after = Response.of(current, fault);
    int gain =
        Integer.compare(after.map(Response::rank).orElse(0), before.map(Response::rank).orElse(0));
    if (gain == 0 && after.isPresent()) {
      Response was = before.orElseThrow();
      gain = Integer.compare(after.get().found.detectedCount(), was.found.detectedCount());
      gain = gain == 0 ? speed(was.seconds(), after.get().seconds()) : gain;
    }
    return gain == 0
        ? Optional.empty()
        : Optional.of(
            new Difference(
                direction(gain),
                Subject.FAULT,
                fault.label(),
                group,
                before.map(Response::text).orElse("not detected"),
                after.map(Response::text).orElse("not detected")));
  }

  private static Direction direction(int gain) {
    if (gain == 0) {
      return Direction.CHANGED;
    }
    return gain > 0 ? Direction.BETTER : Direction.WORSE;
  }
}
