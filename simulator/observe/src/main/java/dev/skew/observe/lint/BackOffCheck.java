package dev.skew.observe.lint;

import dev.skew.kernel.Searches;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import java.util.List;
import java.util.regex.Pattern;

/** Finds alerts on restarts that a crash loop does not satisfy for long enough. */
final class BackOffCheck implements RuleLint.Check {

  /** The functions that count the restarts in a window. */
  static final List<String> COUNTING = List.of("rate", "increase", "changes");

  /** The time that a process needs to start and to fail. */
  private static final long USUAL_RUN_MILLIS = 15_000;

  private static final Pattern ABOUT_MANY =
      Pattern.compile(
          "(?i).*((many|multiple|several).?(pods|containers)|mass|storm|widespread|cluster.?wide).*");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    if (!(rule instanceof Rule.Alerting alert) || findings.cannotFire()) {
      return;
    }
    for (Call call : ExprTrees.walk(rule.expression(), Call.class).toList()) {
      if (ExprTrees.isCall(call, COUNTING)
          && call.arguments().get(0) instanceof MatrixSelector window
          && window.rangeMillis() > findings.context().scrapeMillis()
          && findings.context().known(window.vector().metric()).has(Trait.RestartDelay.class)) {
        inspect(alert, call, window, findings);
      }
    }
  }

  private static void inspect(
      Rule.Alerting alert, Call call, MatrixSelector window, FindingCollector findings) {
    KnownMetric known = findings.context().known(window.vector().metric());
    Trait.RestartDelay delay = known.trait(Trait.RestartDelay.class).orElseThrow();
    String owner = delay.ownerLabel();
    List<Aggregate> aggregates =
        ExprTrees.walk(alert.expression(), Aggregate.class)
            .filter(each -> ExprTrees.contains(each, call))
            .toList();
    boolean isShared = !aggregates.stream().allMatch(each -> ExprTrees.keeps(each, owner));
    // A longer window around this one can fill the gaps.
    if ((isShared && !isForAnyOne(alert, call, aggregates))
        || ExprTrees.walk(alert.expression(), Expr.Subquery.class)
            .anyMatch(each -> ExprTrees.contains(each, call))) {
      return;
    }
    Expr counted =
        aggregates.stream()
            .filter(each -> each.operand().withoutParens().equals(call))
            .filter(each -> !ExprTrees.ignoresValues(each))
            .<Expr>map(each -> each)
            .findFirst()
            .orElse(call);
    BackOff backOff = BackOff.of(delay, 0);
    long millis = window.rangeMillis();
    long needed =
        restartsNeeded(
            alert.expression(),
            counted,
            perRestart(call, millis, findings),
            backOff.inLoop(millis) + 1,
            findings);
    BackOff loop = isShared ? BackOff.of(delay, USUAL_RUN_MILLIS) : backOff;
    long heldMillis = needed == 0 ? Long.MAX_VALUE : loop.heldMillis(needed, millis);
    // A sum that one loop never reaches is meant for many.
    if (heldMillis > alert.forMillis() || (isShared && heldMillis == 0)) {
      return;
    }
    String reason = reason(backOff, millis, heldMillis, alert.forMillis());
    String suggestion =
        needed == 1 && isAnyRestart(alert.expression(), counted, findings)
            ? findings.replacing(
                window, new MatrixSelector(window.vector(), 2 * backOff.maxMillis(), window.span()))
            : "require fewer restarts than one per %s of the window"
                .formatted(Durations.format(backOff.maxMillis()));
    String problem =
        isShared
            ? "one crash-looping %s does not satisfy this rule if each start lasts %s: %s"
                .formatted(owner, Durations.format(USUAL_RUN_MILLIS), reason)
            : "misses a container that crashes at every start: " + reason;
    if (isShared
        && needed > 1
        && window.vector().matchers().isEmpty()
        && LabelSet.of(counted).isEmpty()) {
      findings.note(LintKind.BACK_OFF, call, problem, suggestion); // the total of a whole cluster
    } else {
      findings.add(LintKind.BACK_OFF, Effect.MISSES, call, problem, suggestion);
    }
  }

  private static String reason(
      BackOff backOff, long windowMillis, long heldMillis, long forMillis) {
    return heldMillis == 0
        ? "the default back-off limits a crash loop to %d restarts in %s"
            .formatted(backOff.inLoop(windowMillis), Durations.format(windowMillis))
        : "restarts back off to one every %s, so the condition holds for about %s, and for is %s"
            .formatted(
                Durations.format(backOff.maxMillis()),
                Durations.format(heldMillis),
                Durations.format(forMillis));
  }

  static boolean isAboutMany(Rule.Alerting alert) {
    return ABOUT_MANY.matcher(alert.name()).matches();
  }

  /** Whether a rule that combines replicas shows no sign of being about many of them. */
  private static boolean isForAnyOne(Rule.Alerting alert, Call call, List<Aggregate> aggregates) {
    return !isAboutMany(alert)
        && aggregates.size() == 1
        && List.of(AggregateOperator.SUM, AggregateOperator.MAX)
            .contains(aggregates.get(0).operator())
        && aggregates.get(0).operand().withoutParens().equals(call)
        && ExprTrees.walk(alert.expression(), Expr.Binary.class)
            .noneMatch(each -> ExprTrees.isDivision(each) && each.right().readsSeries());
  }

  /** What one restart adds to the result of the function, with extrapolation. */
  private static double perRestart(Call call, long windowMillis, FindingCollector findings) {
    double sampledMillis = windowMillis - findings.context().scrapeMillis();
    return switch (call.function().name()) {
      case "rate" -> 1e3 / sampledMillis;
      case "increase" -> windowMillis / sampledMillis;
      default -> 1;
    };
  }

  /** The fewest restarts in the window, up to a limit, with which the alert can have a result. */
  private static long restartsNeeded(
      Expr expression, Expr counted, double perRestart, long limit, FindingCollector findings) {
    return Searches.partitionPoint(
        Math.toIntExact(limit),
        count -> !canFire(expression, counted, count * perRestart, findings));
  }

  /** Whether the threshold is zero, so that a longer window leaves its meaning unchanged. */
  private static boolean isAnyRestart(Expr expression, Expr counted, FindingCollector findings) {
    return canFire(expression, counted, 1e-9, findings);
  }

  private static boolean canFire(
      Expr expression, Expr counted, double max, FindingCollector findings) {
    return !findings
        .context()
        .ranges()
        .assuming(expression, counted, Range.of(0, max, ""))
        .isEmpty();
  }
}
