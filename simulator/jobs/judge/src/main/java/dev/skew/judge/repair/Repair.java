package dev.skew.judge.repair;

import static dev.skew.kernel.Checks.check;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.rehearse.tune.CatalogEvent.Blame;
import dev.skew.rehearse.tune.Rewrite;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.Threshold;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A version of an alert with some of the corrections that its kind of rule often needs.
 *
 * @param reasons the reasons, one for each correction
 */
public record Repair(Expr expression, long forMillis, List<String> reasons) {

  private static final int MAX_VERSIONS = 8;

  private static final PromqlEngine ENGINE = new PromqlEngine(PromqlOptions.of(Mode.V3));

  private static final List<Rewrite> REWRITES =
      Plugins.of(TuningSupport.class).stream().flatMap(each -> each.rewrites().stream()).toList();

  private interface Correction {
    /** Returns empty if the correction is not for this kind of rule. */
    Optional<Repair> applyTo(Repair version);
  }

  public Repair {
    check(forMillis >= 0, "a correction shortened 'for' to %d ms", forMillis);
  }

  /**
   * The versions to try, those with the fewest corrections first. Each correction is applied to the
   * alert as written, and to the first versions that earlier corrections gave.
   *
   * @param blames the defects that the routine events of this alert can show
   */
  public static List<Repair> of(Rule.Alerting alert, Set<Blame> blames) {
    List<Repair> versions = new ArrayList<>();
    versions.add(new Repair(alert.expression(), alert.forMillis(), List.of()));
    for (Correction correction : corrections(blames)) {
      List<Repair> earlier = versions.stream().limit(MAX_VERSIONS).toList();
      earlier.forEach(version -> correction.applyTo(version).ifPresent(versions::add));
    }
    return versions.stream()
        .filter(version -> !version.reasons.isEmpty())
        .sorted(Comparator.comparingInt(version -> version.reasons.size()))
        .limit(MAX_VERSIONS)
        .toList();
  }

  /**
   * Two corrections fit very many rules, so they are tried only if an event could show the need.
   */
  private static List<Correction> corrections(Set<Blame> blames) {
    List<Correction> corrections = new ArrayList<>();
    corrections.add(Repair::withForInsteadOfMinimum);
    if (blames.contains(Blame.ERRORS)) {
      corrections.add(Repair::withUniqueMatches);
    }
    REWRITES.forEach(rewrite -> corrections.add(version -> version.with(rewrite)));
    if (blames.contains(Blame.LOGIC)) {
      corrections.add(Repair::withEnoughEvents);
    }
    return corrections;
  }

  public Rule.Alerting applyTo(Rule.Alerting alert, String name) {
    return alert.named(name).withCondition(expression, forMillis);
  }

  /** Rewrites with the same reason are alternatives, so a version has at most one of them. */
  private Optional<Repair> with(Rewrite rewrite) {
    if (reasons.contains(rewrite.why())) {
      return Optional.empty();
    }
    if (rewrite instanceof Rewrite.Replacement replacement) {
      return corrected(
          ExprEdits.rewrite(expression, replacement.change()), forMillis, rewrite.why());
    }
    return withGuard((Rewrite.Guard) rewrite);
  }

  private Optional<Repair> withGuard(Rewrite.Guard guard) {
    long remainingForMillis = forMillis - guard.delay().toMillis();
    if (remainingForMillis < 0 || ExprTrees.walk(expression).noneMatch(guard.isNeededFor())) {
      return Optional.empty();
    }
    return corrected(Guards.append(expression, guard), remainingForMillis, guard.why());
  }

  /**
   * {@code min_over_time(x[15m]) > 0} is true at once for a new series, unlike {@code x > 0} for
   * 15m.
   */
  private Optional<Repair> withForInsteadOfMinimum() {
    Optional<Expr> measured =
        Threshold.in(expression).filter(Threshold::isUpper).map(Threshold::measured);
    if (measured.isEmpty()
        || !(measured.get() instanceof Call minimum)
        || !minimum.function().name().equals("min_over_time")) {
      return Optional.empty();
    }
    Expr range = minimum.arguments().get(0);
    Expr currentValue = range.children().get(0);
    long rangeMillis =
        range instanceof Expr.Subquery subquery
            ? subquery.rangeMillis()
            : ExpressionTraits.windowMillis(range);
    return corrected(
        ExprEdits.rewrite(
            expression,
            node -> node.equals(minimum) ? Optional.of(currentValue) : Optional.empty()),
        forMillis + rangeMillis,
        "min_over_time does not wait for a new series; 'for' does");
  }

  private Optional<Repair> withUniqueMatches() {
    return corrected(
        UniqueMatches.in(expression),
        forMillis,
        "a match needs one series for each set of its labels");
  }

  private Optional<Repair> withEnoughEvents() {
    String why =
        "a share of fewer than %d requests means little; an outage with so few no longer fires it"
            .formatted(Guards.MIN_EVENTS);
    return Guards.requireEnoughEvents(expression)
        .flatMap(guarded -> corrected(guarded, forMillis, why));
  }

  /** Adds one correction. Empty if the expression has not changed, or is no longer valid PromQL. */
  private Optional<Repair> corrected(Expr changed, long newForMillis, String why) {
    if (changed.equals(expression)) {
      return Optional.empty();
    }
    try {
      Expr checked = ENGINE.parse(PromqlEngine.format(changed));
      List<String> allReasons = Stream.concat(reasons.stream(), Stream.of(why)).toList();
      return Optional.of(new Repair(withoutDoubleParentheses(checked), newForMillis, allReasons));
    } catch (PromqlException e) {
      return Optional.empty();
    }
  }

  /** Turns {@code sum((x > 0))} into {@code sum(x > 0)}. */
  private static Expr withoutDoubleParentheses(Expr tree) {
    return ExprEdits.rewrite(
        tree,
        node -> {
          if (!(node instanceof Aggregate total)
              || !(total.operand() instanceof Expr.Parens parens)) {
            return Optional.empty();
          }
          Expr operand = withoutDoubleParentheses(parens.inner());
          return Optional.of(
              new Aggregate(
                  total.operator(), operand, total.parameter(), total.grouping(), total.span()));
        });
  }
}
