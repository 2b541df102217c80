package dev.skew.rehearse.adopt;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows an alert through the rules that it reads, down to scraped series. Matchers are passed on
 * wherever they cannot change the result, so of many rules that record one metric, only those that
 * can affect the alert are kept.
 */
final class RuleTracer {
  private static final int MAX_DEPTH = 400;

  /** How many rules that cannot match a selector are kept, to explain why nothing does. */
  private static final int MAX_EXPLAINING = 3;

  private static final Set<String> UNLABELED = Set.of("absent", "absent_over_time", "scalar");

  /**
   * What an expression reads.
   *
   * @param rules the positions of the rules, in the order of their groups
   * @param joins the labels on which operands are matched
   */
  record Trace(Set<Selection> selections, BitSet rules, Set<String> joins) {
    private Trace() {
      this(new LinkedHashSet<>(), new BitSet(), new TreeSet<>());
    }

    private void add(Trace other) {
      selections.addAll(other.selections);
      rules.or(other.rules);
      joins.addAll(other.joins);
    }
  }

  private record Context(List<LabelMatcher> matchers, Set<String> groupings, Set<String> calls) {
    static final Context NONE = new Context(List.of(), Set.of(), Set.of());

    Context keeping(Predicate<String> isKept) {
      return new Context(
          matchers.stream().filter(each -> isKept.test(each.name())).toList(), groupings, calls);
    }

    Context grouped(List<String> labels) {
      return new Context(matchers, union(groupings, labels), calls);
    }

    Context called(String function) {
      return new Context(matchers, groupings, union(calls, List.of(function)));
    }

    private static Set<String> union(Set<String> names, List<String> more) {
      Set<String> all = new TreeSet<>(names);
      all.addAll(more);
      return all;
    }
  }

  private record Visit(int rule, Set<LabelMatcher> matchers) {}

  private final List<Rule> rules = new ArrayList<>();
  private final List<RuleGroup> groupOfRule = new ArrayList<>();
  private final IdentityHashMap<Rule, Integer> positions = new IdentityHashMap<>();
  private final Map<String, List<Integer>> writers = new HashMap<>(); // never iterated
  private final Map<Visit, Optional<Trace>> visited = new HashMap<>(); // never iterated
  private int depth;

  RuleTracer(List<RuleGroup> groups) {
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        for (String metric : SelectorCoverage.metricsWrittenBy(rule)) {
          writers.computeIfAbsent(metric, name -> new ArrayList<>()).add(rules.size());
        }
        positions.put(rule, rules.size());
        rules.add(rule);
        groupOfRule.add(group);
      }
    }
  }

  /** What a rule reads; its rules include the rule itself. */
  Trace of(Rule rule) {
    Trace trace = new Trace();
    trace.rules.set(Objects.requireNonNull(positions.get(rule)));
    walk(rule.expression(), Context.NONE, trace);
    return trace;
  }

  String fileOf(Rule rule) {
    return groupOfRule.get(Objects.requireNonNull(positions.get(rule))).file();
  }

  /** The groups with only the rules at these positions. */
  @SuppressWarnings("ReferenceEquality") // equal groups of two files are still two groups
  List<RuleGroup> groups(BitSet kept) {
    List<RuleGroup> groups = new ArrayList<>();
    List<Rule> own = new ArrayList<>();
    for (int i = kept.nextSetBit(0); i >= 0; i = kept.nextSetBit(i + 1)) {
      own.add(rules.get(i));
      int next = kept.nextSetBit(i + 1);
      if (next < 0 || groupOfRule.get(next) != groupOfRule.get(i)) {
        groups.add(groupOfRule.get(i).with(own));
        own.clear();
      }
    }
    return groups;
  }

  /** Returns whether the expression can have series that satisfy the context. */
  private boolean walk(Expr expression, Context context, Trace trace) {
    if (depth >= MAX_DEPTH) {
      return true;
    }
    depth++;
    boolean isPossible = true;
    if (expression instanceof VectorSelector selector) {
      isPossible = select(selector, context, trace);
    } else if (expression instanceof Expr.Aggregate aggregate) {
      isPossible = aggregate(aggregate, context, trace);
    } else if (expression instanceof Expr.Binary binary) {
      isPossible = binary(binary, context, trace);
    } else {
      Context inner = expression instanceof Expr.Call call ? inside(call, context) : context;
      for (Expr child : expression.children()) {
        isPossible &= walk(child, inner, trace);
      }
    }
    depth--;
    return isPossible;
  }

  private static Context inside(Expr.Call call, Context context) {
    String name = call.function().name();
    String written =
        name.startsWith("label_") && call.arguments().get(1) instanceof Expr.StringLiteral label
            ? label.value()
            : "";
    return context
        .keeping(label -> !UNLABELED.contains(name) && !label.equals(written))
        .called(name);
  }

  private boolean aggregate(Expr.Aggregate aggregate, Context context, Trace trace) {
    Expr.Grouping by = aggregate.grouping();
    Context inner = context.keeping(by::keeps).grouped(by.isWithout() ? List.of() : by.labels());
    boolean isPossible = walk(aggregate.operand(), inner, trace);
    Expr parameter = aggregate.parameter();
    if (parameter != null) {
      walk(parameter, Context.NONE, trace);
      return isPossible; // topk keeps other labels, and count_values adds one
    }
    return isPossible
        && context.matchers.stream().allMatch(each -> by.keeps(each.name()) || each.matches(""));
  }

  private boolean binary(Expr.Binary binary, Context outer, Trace trace) {
    Expr.Matching matching = binary.matching();
    List<String> on = matching.isOn() ? matching.labels() : List.of();
    trace.joins.addAll(on);
    boolean hasTime =
        binary.children().stream()
            .anyMatch(each -> each instanceof Expr.Call call && call.arguments().isEmpty());
    Context context = (hasTime ? outer.called("time") : outer).grouped(on);
    Context one = context.keeping(matching::compares);
    boolean isOr = binary.operator() == BinaryOperator.OR;
    Context many = isOr ? one : context.keeping(label -> !matching.included().contains(label));
    boolean isRight = matching.many() == Expr.Matching.Many.RIGHT;
    boolean left = walk(binary.left(), isRight ? one : many, trace);
    boolean right = walk(binary.right(), isRight ? many : one, trace);
    return isOr ? left || right : left && (right || binary.operator() == BinaryOperator.UNLESS);
  }

  private boolean select(VectorSelector selector, Context context, Trace trace) {
    List<LabelMatcher> matchers =
        Stream.concat(selector.matchers().stream(), context.matchers.stream()).distinct().toList();
    List<Integer> recording = writers.getOrDefault(selector.metric(), List.of());
    if (recording.isEmpty() || !selector.metric().contains(":")) {
      trace.selections.add(new Selection(selector, matchers, context.groupings, context.calls));
    }
    boolean isPossible = recording.isEmpty();
    for (int rule : recording) {
      Optional<Trace> written = written(rule, matchers);
      written.ifPresent(trace::add);
      isPossible |= written.isPresent();
    }
    if (!isPossible) {
      explain(recording, matchers, trace);
    }
    return isPossible;
  }

  /** Adds rules that record the metric of a selector that none of them satisfies. */
  private void explain(List<Integer> recording, List<LabelMatcher> matchers, Trace trace) {
    recording.stream().limit(MAX_EXPLAINING).forEach(trace.rules::set);
    recording.stream()
        .filter(rule -> remaining(rule, matchers).isPresent())
        .limit(MAX_EXPLAINING)
        .forEach(rule -> written(rule, List.of()).ifPresent(trace::add));
  }

  /** The matchers that a rule's own labels leave open; empty if these contradict one. */
  private Optional<List<LabelMatcher>> remaining(int rule, List<LabelMatcher> matchers) {
    Labels own = rules.get(rule).staticLabels();
    List<LabelMatcher> open = new ArrayList<>();
    for (LabelMatcher each : matchers) {
      if (own.has(each.name()) && !each.matches(own)) {
        return Optional.empty();
      }
      if (!own.has(each.name()) && rules.get(rule) instanceof Rule.Recording) {
        open.add(each);
      }
    }
    return Optional.of(open);
  }

  private Optional<Trace> written(int rule, List<LabelMatcher> matchers) {
    List<LabelMatcher> open = remaining(rule, matchers).orElse(null);
    if (open == null) {
      return Optional.empty();
    }
    Visit visit = new Visit(rule, Set.copyOf(open));
    Trace trace = new Trace();
    trace.rules.set(rule);
    // The unfinished trace ends the recursion of a rule that reads its own output.
    if (visited.putIfAbsent(visit, Optional.of(trace)) == null) {
      Trace read = new Trace();
      boolean isPossible =
          walk(rules.get(rule).expression(), new Context(open, Set.of(), Set.of()), read);
      trace.add(read);
      visited.put(visit, isPossible ? Optional.of(trace) : Optional.empty());
    }
    return Objects.requireNonNull(visited.get(visit));
  }
}
