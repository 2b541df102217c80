package dev.skew.alerts.change;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A number of a rule that an annotation can quote, and what a change makes of it.
 *
 * @param role the role, as in {@link Constant}; empty for a duration
 * @param after empty if the changed rule has nothing in its place
 */
record RuleNumber(Kind kind, String role, double before, OptionalDouble after) {
  private static final Pattern WINDOW_IN_NAME =
      Pattern.compile("(?<!\\d)\\d{1,4}[smhdw](?![a-z\\d])");

  enum Kind {
    /** A threshold, a factor or an argument. */
    CONSTANT,
    /** A number in a computed constant, such as the burn rate in {@code 14.4 * 0.001}. */
    TERM,
    /** The {@code for} duration, in seconds. */
    FOR,
    /** A range, an offset or {@code keep_firing_for}, in seconds. */
    WINDOW
  }

  boolean isChanged() {
    return after.isEmpty() || !Constant.areEqual(before, after.getAsDouble());
  }

  /** All numbers of a rule, changed or not. */
  static List<RuleNumber> allOf(Rule.Alerting rule, Rule.Alerting changed) {
    List<RuleNumber> all = new ArrayList<>();
    List<Constant> before = Constant.allIn(rule.expression());
    List<Constant> after = Constant.allIn(changed.expression());
    for (Constant each : before) {
      Optional<Constant> next = successor(each, before, after);
      OptionalDouble value = next.stream().mapToDouble(Constant::value).findFirst();
      all.add(new RuleNumber(Kind.CONSTANT, each.role(), each.value(), value));
      if (each.literals().size() > 1 && all.get(all.size() - 1).isChanged()) {
        each.literals().stream()
            .filter(term -> next.stream().noneMatch(other -> other.literals().contains(term)))
            .forEach(term -> all.add(new RuleNumber(Kind.TERM, "", term, OptionalDouble.empty())));
      }
    }
    if (rule.forMillis() > 0) {
      OptionalDouble seconds = OptionalDouble.of(changed.forMillis() / 1000.0);
      all.add(new RuleNumber(Kind.FOR, "", rule.forMillis() / 1000.0, seconds));
    }
    List<Long> kept = windowsOf(changed);
    for (long millis : windowsOf(rule)) {
      double seconds = millis / 1000.0;
      OptionalDouble next =
          kept.contains(millis) ? OptionalDouble.of(seconds) : OptionalDouble.empty();
      all.add(new RuleNumber(Kind.WINDOW, "", seconds, next));
    }
    return all;
  }

  /** The constant in the same role or, if its operand was corrected, one with the same value. */
  private static Optional<Constant> successor(
      Constant constant, List<Constant> before, List<Constant> after) {
    List<Constant> old = inRoleOf(constant, before);
    List<Constant> now = inRoleOf(constant, after);
    if (old.size() == now.size() && Collections.frequency(old, constant) == 1) {
      return Optional.of(now.get(old.indexOf(constant)));
    }
    boolean hasLostTwin = Collections.frequency(old, constant) > 1 && !old.equals(now);
    return after.stream()
        .filter(each -> !hasLostTwin && each.operation().equals(constant.operation()))
        .filter(each -> Constant.areEqual(each.value(), constant.value()))
        .findFirst();
  }

  private static List<Constant> inRoleOf(Constant constant, List<Constant> all) {
    return all.stream().filter(each -> each.role().equals(constant.role())).toList();
  }

  private static List<Long> windowsOf(Rule.Alerting rule) {
    return Stream.concat(Stream.of(rule.keepFiringForMillis()), windowsIn(rule.expression()))
        .filter(millis -> millis > 0)
        .distinct()
        .toList();
  }

  private static Stream<Long> windowsIn(Expr expression) {
    Stream<Long> own = Stream.empty();
    if (expression instanceof Expr.MatrixSelector range) {
      own = Stream.of(range.rangeMillis());
    } else if (expression instanceof Expr.Subquery subquery) {
      own = Stream.of(subquery.rangeMillis(), subquery.shift().offsetMillis());
    } else if (expression instanceof Expr.VectorSelector selector) {
      own = Stream.concat(Stream.of(selector.shift().offsetMillis()), windowsInName(selector));
    }
    return Stream.concat(own, expression.children().stream().flatMap(RuleNumber::windowsIn));
  }

  /** A recorded series has its window in its name, as {@code job:errors:rate5m} has. */
  private static Stream<Long> windowsInName(Expr.VectorSelector selector) {
    return WINDOW_IN_NAME
        .matcher(selector.metric())
        .results()
        .map(each -> Durations.parse(each.group()));
  }
}
