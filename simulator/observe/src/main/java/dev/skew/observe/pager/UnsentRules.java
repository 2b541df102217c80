package dev.skew.observe.pager;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.template.AlertTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The alerting rules whose alerts never arrive at Alertmanager, or not as they were raised.
 *
 * <p>A rule is evaluated from another copy of its file than the audited one, and often in a variant
 * with other settings. It therefore has the fate of the entry of its name that it resembles most.
 *
 * @param entries the unsent rules, and the rules that share a name with one
 * @param undecided the names of the rules whose alerts may not arrive. Runs send them.
 * @param relabeling changes or drops single alerts of any rule
 */
public record UnsentRules(List<Entry> entries, List<String> undecided, AlertSteps relabeling) {

  public static final UnsentRules NONE = new UnsentRules(List.of());

  /** Creates the rules of which none is undecided or relabeled. */
  public UnsentRules(List<Entry> entries) {
    this(entries, List.of(), AlertSteps.NONE);
  }

  /** Whether a run sends every alert as it is. */
  public boolean changesNothing() {
    return entries.isEmpty() && relabeling.isEmpty();
  }

  /** What also applies to a rule that the team may add. */
  public UnsentRules forNewRules() {
    return new UnsentRules(List.of(), List.of(), relabeling);
  }

  public boolean isUndecided(Rule.Alerting rule) {
    return undecided.contains(rule.name());
  }

  /** A warning for each of the first few reasons for which alerts are not sent. */
  public List<String> warnings(int limit) {
    return entries.stream()
        .flatMap(each -> each.whyUnsent().stream())
        .distinct()
        .limit(limit)
        .map(reason -> "some alerts page nobody; see skew audit: " + reason)
        .toList();
  }

  /** What tells rules of one name apart. */
  public record Definition(Map<String, String> labels, String expression, long forMillis) {
    public static Definition of(Rule.Alerting rule) {
      return new Definition(
          AlertTemplate.texts(rule.labels()),
          PromqlEngine.format(rule.expression()),
          rule.forMillis());
    }
  }

  /**
   * The fate of one rule.
   *
   * @param definition empty for a rule that could not be read
   * @param whyUnsent empty if it is sent
   */
  public record Entry(String name, Optional<Definition> definition, Optional<String> whyUnsent) {

    public static Entry sent(Rule.Alerting rule) {
      return new Entry(rule.name(), Optional.of(Definition.of(rule)), Optional.empty());
    }

    public static Entry unsent(Rule.Alerting rule, String reason) {
      return new Entry(rule.name(), Optional.of(Definition.of(rule)), Optional.of(reason));
    }

    private Likeness likenessTo(Definition rule) {
      return definition.map(own -> Likeness.of(own, rule)).orElse(Likeness.UNREAD);
    }
  }

  /**
   * How alike two rules are, closest first. Labels outrank the expression, because relabeling
   * decides by them.
   */
  private enum Likeness {
    SAME,
    UNREAD,
    LABELS_AND_EXPRESSION,
    LABELS,
    EXPRESSION,
    NAME;

    static Likeness of(Definition one, Definition other) {
      boolean hasSameExpression = one.expression.equals(other.expression);
      if (!one.labels.equals(other.labels)) {
        return hasSameExpression ? EXPRESSION : NAME;
      }
      if (!hasSameExpression) {
        return LABELS;
      }
      return one.forMillis == other.forMillis ? SAME : LABELS_AND_EXPRESSION;
    }
  }

  public UnsentRules {
    entries = List.copyOf(entries);
    undecided = List.copyOf(undecided);
  }

  /** Why the alerts of a rule never arrive; empty if they do, or those of a copy of it. */
  public Optional<String> reasonFor(Rule.Alerting rule) {
    List<Entry> closest = closestTo(rule);
    return closest.stream().allMatch(each -> each.whyUnsent.isPresent())
        ? closest.stream().findFirst().flatMap(Entry::whyUnsent)
        : Optional.empty();
  }

  private List<Entry> closestTo(Rule.Alerting rule) {
    List<Entry> namesakes = entries.stream().filter(each -> each.name.equals(rule.name())).toList();
    if (namesakes.size() <= 1) {
      return namesakes;
    }
    Definition definition = Definition.of(rule);
    Likeness best =
        namesakes.stream()
            .map(each -> each.likenessTo(definition))
            .min(Likeness::compareTo)
            .orElseThrow();
    return namesakes.stream().filter(each -> each.likenessTo(definition) == best).toList();
  }

  /** A copy in which the given rules are sent whatever they resemble. */
  public UnsentRules except(List<Rule.Alerting> sent) {
    List<Entry> all = new ArrayList<>(entries);
    sent.stream().filter(each -> reasonFor(each).isPresent()).map(Entry::sent).forEach(all::add);
    return new UnsentRules(all, undecided, relabeling);
  }
}
