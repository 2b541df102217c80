package dev.skew.alerts.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprEdits;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.LabelMatcher;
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
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A version of an alert with some of the corrections that its kind of rule often needs.
 *
 * @param reasons one for each correction
 */
record Repair(Expr expression, long forMillis, List<String> reasons) {

  private static final int MAX_VERSIONS = 8;
  private static final String CLUSTER = "cluster";

  /** The fewest events in a window of which a share means anything. */
  private static final int MIN_EVENTS = 100;

  private static final PromqlEngine ENGINE = new PromqlEngine(PromqlOptions.of(Mode.V3));

  private static final List<Rewrite> REWRITES =
      Plugins.of(TuningSupport.class).stream().flatMap(each -> each.rewrites().stream()).toList();

  /**
   * The versions to try, those with the fewest corrections first.
   *
   * @param blames what the routine events that the alert is held to can show
   */
  static List<Repair> of(Rule.Alerting alert, Set<Blame> blames) {
    List<Function<Repair, Optional<Repair>>> edits = new ArrayList<>();
    edits.add(Repair::withForInsteadOfMinimum);
    if (blames.contains(Blame.ERRORS)) {
      edits.add(Repair::withUniqueSides);
    }
    REWRITES.forEach(each -> edits.add(version -> version.with(each)));
    if (blames.contains(Blame.LOGIC)) {
      edits.add(Repair::withEnoughEvents);
    }
    List<Repair> all =
        new ArrayList<>(List.of(new Repair(alert.expression(), alert.forMillis(), List.of())));
    edits.forEach(
        edit ->
            all.addAll(
                all.stream()
                    .limit(MAX_VERSIONS)
                    .flatMap(each -> edit.apply(each).stream())
                    .toList()));
    return all.stream()
        .skip(1)
        .sorted(Comparator.comparingInt(each -> each.reasons.size()))
        .limit(MAX_VERSIONS)
        .toList();
  }

  Rule.Alerting applyTo(Rule.Alerting alert, String name) {
    return new Rule.Alerting(
        name,
        expression,
        forMillis,
        alert.keepFiringForMillis(),
        alert.labels(),
        alert.annotations(),
        alert.source());
  }

  private Optional<Repair> with(Rewrite rewrite) {
    return rewrite
        .applyTo(PromqlEngine.format(expression))
        .filter(text -> !reasons.contains(rewrite.why()) && forMillis >= rewrite.delayMillis())
        .flatMap(
            text ->
                changed(
                    guarded(text, inSameCluster(rewrite.guard())),
                    -rewrite.delayMillis(),
                    rewrite.why()));
  }

  /** One Prometheus can hold several clusters, whose objects have the same names. */
  private String inSameCluster(String guard) {
    if (guard.isEmpty()) {
      return guard;
    }
    List<LabelMatcher> pinned =
        ExpressionTraits.selectors(expression)
            .flatMap(each -> each.matchers().stream())
            .filter(each -> each.name().equals(CLUSTER))
            .limit(1)
            .toList();
    Binary parsed = (Binary) ENGINE.parse("x " + guard);
    Expr condition =
        ExprEdits.replaceSelectors(
            parsed.right(),
            each ->
                new Expr.VectorSelector(
                    each.metric(),
                    Stream.concat(pinned.stream(), each.matchers().stream()).toList(),
                    each.shift(),
                    each.span()));
    String labels = String.join(", ", parsed.matching().labels());
    String text =
        "%s on (%s) %s"
            .formatted(parsed.operator().symbol(), labels, PromqlEngine.format(condition));
    return ExprTrees.walk(expression).anyMatch(Repair::dropsCluster)
        ? text
        : text.replace("on (", "on (" + CLUSTER + ", ");
  }

  private static boolean dropsCluster(Expr node) {
    if (node instanceof Aggregate total) {
      return !ExprTrees.keeps(total, CLUSTER);
    }
    return node instanceof Binary match
        && !match.operator().isSet()
        && match.matching().many() == Matching.Many.NONE
        && !ExprTrees.matchesOn(match, CLUSTER);
  }

  private String guarded(String text, String guard) {
    boolean isUnion = expression instanceof Binary top && top.operator() == BinaryOperator.OR;
    return guard.isEmpty() ? text : (isUnion ? "(" + text + ")" : text) + " " + guard;
  }

  /** A series that is younger than the window has a minimum all the same. */
  private Optional<Repair> withForInsteadOfMinimum() {
    Threshold limit = Threshold.in(expression).filter(Threshold::isUpper).orElse(null);
    if (limit == null
        || !(limit.measured() instanceof Call call)
        || !call.function().name().equals("min_over_time")) {
      return Optional.empty();
    }
    Expr window = call.arguments().get(0);
    Expr plain =
        ExprEdits.rewrite(
            expression,
            each -> Optional.of(window.children().get(0)).filter(inner -> each.equals(call)));
    long millis =
        window instanceof Expr.Subquery inner
            ? inner.rangeMillis()
            : ExpressionTraits.windowMillis(window);
    return changed(
        PromqlEngine.format(plain),
        millis,
        "min_over_time does not wait for a new series; 'for' does");
  }

  private Optional<Repair> withUniqueSides() {
    return changed(
        PromqlEngine.format(uniqueSides(expression)),
        0,
        "a match needs one series for each set of its labels");
  }

  private static Expr uniqueSides(Expr tree) {
    return ExprEdits.rewrite(tree, Repair::uniqueSidesOfMatch);
  }

  private static Optional<Expr> uniqueSidesOfMatch(Expr node) {
    if (!(node instanceof Binary match) || match.operator().isSet() || !match.matching().isOn()) {
      return Optional.empty();
    }
    Matching on = match.matching();
    List<String> labels = Stream.concat(on.labels().stream(), on.included().stream()).toList();
    Expr left = uniqueSides(match.left());
    Expr right = uniqueSides(match.right());
    return Optional.of(
        new Binary(
            match.operator(),
            on.many() == Matching.Many.LEFT ? left : unique(left, labels),
            on.many() == Matching.Many.RIGHT ? right : unique(right, labels),
            match.isBool(),
            on,
            match.span()));
  }

  private static Expr unique(Expr side, List<String> labels) {
    Expr bare = side instanceof Expr.Parens parens ? parens.inner() : side;
    boolean isUnique =
        bare instanceof Aggregate total
            && !total.grouping().isWithout()
            && labels.containsAll(total.grouping().labels());
    // The containers of one pod are different things, and their maximum would hide that.
    boolean mixesContainers =
        !labels.contains("container")
            && ExpressionTraits.selectors(bare)
                .anyMatch(
                    each ->
                        each.metric().contains("container_")
                            && each.matchers().stream()
                                .noneMatch(
                                    matcher -> matcher.toString().startsWith("container=\"")));
    return isUnique || mixesContainers
        ? side
        : new Aggregate(
            AggregateOperator.MAX, bare, null, new Expr.Grouping(labels, false), side.span());
  }

  /** Guards the first share of events with its own divisor. */
  private Optional<Repair> withEnoughEvents() {
    return ExprTrees.walk(expression, Binary.class)
        .filter(
            each ->
                each.operator() == BinaryOperator.DIVIDE
                    && ExpressionTraits.windowMillis(each.right()) > 0)
        .findFirst()
        .flatMap(
            share -> {
              String events = PromqlEngine.format(share.right());
              String least =
                  events.contains("increase(")
                      ? Integer.toString(MIN_EVENTS)
                      : MIN_EVENTS + " / " + ExpressionTraits.windowMillis(share.right()) / 1_000;
              return changed(
                  guarded(PromqlEngine.format(expression), "and " + events + " > " + least),
                  0,
                  "a share of fewer than %d requests means little; an outage with so few no longer fires it"
                      .formatted(MIN_EVENTS));
            });
  }

  /** Without the second pair of parentheses in {@code sum((x > 0))}. */
  private static Expr plain(Expr tree) {
    return ExprEdits.rewrite(
        tree,
        node ->
            node instanceof Aggregate total && total.operand() instanceof Expr.Parens parens
                ? Optional.of(
                    new Aggregate(
                        total.operator(),
                        plain(parens.inner()),
                        total.parameter(),
                        total.grouping(),
                        total.span()))
                : Optional.empty());
  }

  /** Empty if the text is invalid, or says the same as before. */
  private Optional<Repair> changed(String text, long moreMillis, String why) {
    try {
      return text.equals(PromqlEngine.format(expression))
          ? Optional.empty()
          : Optional.of(
              new Repair(
                  plain(ENGINE.parse(text)),
                  forMillis + moreMillis,
                  Stream.concat(reasons.stream(), Stream.of(why)).toList()));
    } catch (PromqlException e) {
      return Optional.empty();
    }
  }
}
