package dev.skew.observe.lint;

import dev.skew.observe.lint.PossibleSeries.State;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Derives the possible series of a function call or aggregation from those of its arguments. */
final class FunctionCoverage {

  private static final PromqlEngine ENGINE = new PromqlEngine(PromqlOptions.of(Mode.V3));
  private static final Expr PLACEHOLDER = ENGINE.parse("series");

  private FunctionCoverage() {}

  static PossibleSeries of(Aggregate aggregate, List<PossibleSeries> arguments) {
    PossibleSeries operand = arguments.get(arguments.size() - 1).requiring(arguments.get(0));
    List<String> names = aggregate.grouping().labels();
    boolean isWithout = aggregate.grouping().isWithout();
    return switch (aggregate.operator()) {
      case TOPK, BOTTOMK -> operand;
      case COUNT_VALUES -> operand.withLabels(null);
      default -> operand.map(each -> isWithout ? each.without(names) : each.keeping(names));
    };
  }

  static PossibleSeries of(Call call, List<PossibleSeries> arguments) {
    PossibleSeries input = PossibleSeries.CONSTANT;
    for (int i = arguments.size() - 1; i >= 0; i--) {
      ValueType type = PromqlEngine.typeOf(call.arguments().get(i));
      boolean hasSeries = type == ValueType.VECTOR || type == ValueType.MATRIX;
      input = hasSeries ? arguments.get(i).requiring(input) : input.requiring(arguments.get(i));
    }
    boolean isEmpty = input.state() == State.EMPTY;
    return switch (call.function().name()) {
      case "absent", "absent_over_time" ->
          input.withState(isEmpty ? State.ABSENT : input.state()).withLabels(null);
      case "scalar" -> // NaN without series
          input.withState(isEmpty ? State.ABSENT : input.state()).withLabels(Set.of(Labels.EMPTY));
      case "histogram_quantile", "histogram_fraction" -> ofBuckets(call, input);
      case "label_replace", "label_join" -> relabel(call, input);
      default -> input;
    };
  }

  private static PossibleSeries ofBuckets(Call call, PossibleSeries input) {
    Set<Labels> labels = input.labels();
    if (labels != null && !labels.isEmpty() && labels.stream().noneMatch(each -> each.has("le"))) {
      return PossibleSeries.empty(new Gap(Gap.Cause.NO_BUCKETS, call, "its input has no le label"));
    }
    return input.map(each -> each.with("le", ""));
  }

  private static PossibleSeries relabel(Call call, PossibleSeries input) {
    List<Expr> arguments = new ArrayList<>(call.arguments());
    arguments.set(0, PLACEHOLDER);
    Call applied = new Call(call.function(), arguments, call.span());
    try {
      return input.map(labels -> evaluate(applied, labels));
    } catch (PromqlException e) {
      return input.withLabels(null); // reported when the rule is evaluated
    }
  }

  private static Labels evaluate(Call call, Labels labels) {
    PromqlResult result =
        ENGINE.instant(call, (matchers, from, to) -> List.of(new SingleSample(labels)), 0);
    return ((PromqlResult.Vector) result).samples().get(0).labels();
  }

  private record SingleSample(Labels labels) implements Series {
    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      into.add(0, 1);
    }
  }
}
