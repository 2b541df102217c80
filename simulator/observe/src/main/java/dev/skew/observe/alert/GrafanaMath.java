package dev.skew.observe.alert;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.alert.GrafanaValue.Shape;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.promql.ValueType;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Translates Grafana's math expressions ({@code pkg/expr/mathexp}). Their operators have PromQL's
 * precedence, so the PromQL parser reads them after token substitution.
 *
 * @param inputs resolves a refId
 * @param onAssumedJoin is called when the labels of two operands cannot be determined
 */
record GrafanaMath(Function<String, GrafanaValue> inputs, Runnable onAssumedJoin) {
  private static final Set<String> FUNCTIONS = Set.of("abs", "ceil", "floor", "round", "ln");

  GrafanaValue translate(String text, PromqlEngine engine) {
    String promql =
        text.replaceAll("\\$\\$?(?:(\\w+)|\\{([^{}]+)})", "{ref=\"$1$2\"}")
            .replace("&&", " and ")
            .replace("||", " or ")
            .replace("**", "^")
            .replaceAll("\\blog\\(", "ln(");
    try {
      return value(engine.parse(promql));
    } catch (PromqlParseException e) {
      throw unsupported(text);
    }
  }

  private GrafanaValue value(Expr expression) {
    if (PromqlEngine.typeOf(expression) == ValueType.SCALAR) {
      return GrafanaValue.of(PromqlEngine.format(expression), Shape.CONSTANT);
    }
    if (expression instanceof Expr.VectorSelector input && input.metric().isEmpty()) {
      return inputs.apply(input.matchers().get(0).value());
    }
    if (expression instanceof Expr.Parens parens) {
      return value(parens.inner());
    }
    if (expression instanceof Expr.Unary unary) {
      GrafanaValue operand = value(unary.operand());
      return unary.isNegative()
          ? GrafanaValue.of("(-" + operand.number() + ")", operand.shape())
          : operand;
    }
    if (expression instanceof Expr.Call call && FUNCTIONS.contains(call.function().name())) {
      GrafanaValue operand = value(call.arguments().get(0));
      return GrafanaValue.of(
          call.function().name() + "(" + operand.number() + ")", operand.shape());
    }
    if (expression instanceof Expr.Binary binary) {
      return binary(binary.operator(), value(binary.left()), value(binary.right()));
    }
    throw unsupported(PromqlEngine.format(expression));
  }

  private GrafanaValue binary(BinaryOperator operator, GrafanaValue left, GrafanaValue right) {
    Join join = join(left.shape(), right.shape());
    GrafanaValue many = join.isRightWider() ? right : left;
    GrafanaValue one = join.isRightWider() ? left : right;
    boolean isOneQuery = one.shape().isConstant() || one.data().equals(many.data());
    String data =
        isOneQuery ? many.data() : "(%s and %s %s)".formatted(many.data(), join.on(), one.data());
    if (!operator.isSet()) {
      String plain = join.apply(left.number(), operator.symbol(), right.number());
      if (!operator.isComparison()) {
        return GrafanaValue.of("(" + plain + ")", many.shape());
      }
      String truth = join.apply(left.number(), operator.symbol() + " bool", right.number());
      String compared = (left.shape().isConstant() ? right : left).number();
      return new GrafanaValue("(" + truth + ")", plain, compared, data, many.shape());
    }
    String filter;
    if (operator == BinaryOperator.AND) {
      filter = "(%s) and %s (%s)".formatted(many.filter(), join.on(), one.filter());
    } else if (isOneQuery) {
      filter = "(%s) or (%s)".formatted(many.filter(), one.filter());
    } else {
      // Unlike PromQL's or, || drops a series that only one side has.
      filter =
          "((%s) and %s %s) or (%s and %s (%s))"
              .formatted(
                  many.filter(), join.on(), one.data(), many.data(), join.on(), one.filter());
    }
    String truth = GrafanaValue.of(data, many.shape()).test(filter).number();
    return new GrafanaValue(truth, filter, many.compared(), data, many.shape());
  }

  private record Join(String on, boolean isRightWider) {
    String apply(String left, String operator, String right) {
      String group = isRightWider ? " group_right ()" : " group_left ()";
      return left + " " + operator + " " + (on.isEmpty() ? "" : on + group + " ") + right;
    }
  }

  /** Grafana joins two series if the labels of one are a subset of the labels of the other. */
  private Join join(Shape left, Shape right) {
    if (left.isConstant() || right.isConstant()) {
      return new Join("", left.isConstant());
    }
    if (!left.window().equals(right.window())) {
      throw new UnsupportedRuleException("math on different time ranges is not supported");
    }
    if (left.query().equals(right.query())) {
      return new Join("", /* isRightWider= */ false);
    }
    if (left.labels().isEmpty() && right.labels().isEmpty()) {
      onAssumedJoin.run();
      return new Join("", /* isRightWider= */ false);
    }
    boolean isRightWider = !isSubset(right, left);
    if (isRightWider && !isSubset(left, right)) {
      throw new UnsupportedRuleException("math on queries with unrelated labels is not supported");
    }
    List<String> shared = (isRightWider ? left : right).labels().orElseThrow();
    return new Join("on " + labelList(shared), isRightWider);
  }

  private static boolean isSubset(Shape narrow, Shape wide) {
    return narrow
        .labels()
        .filter(names -> wide.labels().orElse(names).containsAll(names))
        .isPresent();
  }

  static String labelList(Collection<String> names) {
    return names.stream()
        .map(name -> Quotes.isLegacyLabelName(name) ? name : Quotes.quote(name))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static UnsupportedRuleException unsupported(String text) {
    return new UnsupportedRuleException("unsupported math expression " + YamlNodes.shorten(text));
  }
}
