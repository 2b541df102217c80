package dev.skew.history.edit;

import dev.skew.judge.rule.EventCount;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.meter.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.LongStream;

/**
 * A change to the condition of a rule.
 *
 * @param exclusion a negative matcher to add to its selectors
 * @param limit its new threshold or factor; empty if that stays
 */
public record Edit(
    Optional<LabelMatcher> exclusion,
    Optional<Minimum> minimum,
    OptionalDouble limit,
    long forMillis) {

  /** The values of {@code for} that are tried. */
  public static final List<Long> DURATIONS =
      LongStream.of(0, 1, 2, 3, 5, 10, 15, 20, 30, 45, 60, 90, 120, 180, 360, 720, 1440)
          .mapToObj(minutes -> minutes * 60_000)
          .toList();

  /**
   * A guard that requires more than some events in the rule's window.
   *
   * @param noun what is counted, such as {@code request}
   */
  public record Minimum(EventCount events, String noun, int count) {

    /** For example, {@code 20 requests in 5m}. */
    public String text() {
      return Sentences.count(count, noun) + " in " + Durations.format(events.windowMillis());
    }
  }

  /** The edit that changes nothing. */
  public static Edit none(Rule.Alerting rule) {
    return new Edit(Optional.empty(), Optional.empty(), OptionalDouble.empty(), rule.forMillis());
  }

  Edit excluding(LabelMatcher matcher) {
    return new Edit(Optional.of(matcher), minimum, limit, forMillis);
  }

  Edit requiring(Minimum events) {
    return new Edit(exclusion, Optional.of(events), limit, forMillis);
  }

  public Edit withLimit(double value) {
    return new Edit(exclusion, minimum, OptionalDouble.of(value), forMillis);
  }

  public Edit withFor(long millis) {
    return new Edit(exclusion, minimum, limit, millis);
  }

  /** Whether another edit changes the same parts of a rule, perhaps by other amounts. */
  public boolean isOfSameKind(Edit other, Rule.Alerting rule) {
    return exclusion.isPresent() == other.exclusion.isPresent()
        && minimum.isPresent() == other.minimum.isPresent()
        && limit.isPresent() == other.limit.isPresent()
        && (forMillis == rule.forMillis()) == (other.forMillis == rule.forMillis());
  }

  public Expr expressionOf(Rule.Alerting rule) {
    Expr limited = limit.isPresent() ? withThreshold(rule, limit.getAsDouble()) : rule.expression();
    Expr guarded =
        minimum.map(each -> each.events.requireMoreThan(each.count, limited)).orElse(limited);
    return exclusion.map(each -> SelectorEdits.narrowed(guarded, each)).orElse(guarded);
  }

  private static Expr withThreshold(Rule.Alerting rule, double value) {
    RuleLimit written = RuleLimit.in(rule.expression()).orElseThrow();
    Expr edited = written.withValue(value);
    return RecoveryThreshold.of(rule)
        .filter(each -> value != written.value())
        .map(each -> each.keptBehind(edited, written, value))
        .orElse(edited);
  }

  /** Its condition in a few words, without {@code for}. */
  public String label(Rule.Alerting rule) {
    String comparison =
        RuleLimit.in(rule.expression())
            .map(each -> each.symbol() + " " + each.textOf(limit.orElse(each.value())))
            .orElse("as written");
    return comparison
        + exclusion.map(each -> " where " + each).orElse("")
        + minimum.map(each -> " with over " + each.text()).orElse("");
  }
}
