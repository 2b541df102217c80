package dev.skew.observe.lint;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.StringLiteral;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The label names that the series of an expression may have.
 *
 * @param isOpen whether {@code names} lists the excluded labels instead of the only possible ones
 */
record LabelSet(boolean isOpen, Set<String> names) {

  private static final LabelSet NONE = new LabelSet(false, Set.of());

  boolean mayHave(String name) {
    return names.contains(name) != isOpen;
  }

  /** Whether the series have no labels, so that there is at most one. */
  boolean isEmpty() {
    return !isOpen && names.isEmpty();
  }

  LabelSet with(Collection<String> added) {
    return listing(added, !isOpen);
  }

  private LabelSet without(Collection<String> removed) {
    return listing(removed, isOpen);
  }

  private LabelSet listing(Collection<String> others, boolean isListed) {
    Set<String> changed = new HashSet<>(names);
    if (isListed) {
      changed.addAll(others);
    } else {
      changed.removeAll(others);
    }
    return new LabelSet(isOpen, changed);
  }

  private LabelSet keeping(Collection<String> kept) {
    return new LabelSet(false, new HashSet<>(kept.stream().filter(this::mayHave).toList()));
  }

  private LabelSet or(LabelSet other) {
    if (isOpen && other.isOpen) {
      return with(names.stream().filter(other::mayHave).toList());
    }
    return other.isOpen ? other.with(names) : with(other.names);
  }

  static LabelSet of(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      List<String> absent =
          selector.matchers().stream()
              .filter(each -> each.kind() == LabelMatcher.Kind.EQUAL && each.value().isEmpty())
              .map(LabelMatcher::name)
              .toList();
      return new LabelSet(true, new HashSet<>(absent));
    }
    if (expression instanceof Aggregate aggregate) {
      return of(aggregate);
    }
    if (expression instanceof Binary binary) {
      return of(binary);
    }
    if (expression instanceof Call call) {
      return of(call);
    }
    return expression.children().isEmpty() ? NONE : of(expression.children().get(0));
  }

  private static LabelSet of(Aggregate aggregate) {
    LabelSet operand = of(aggregate.operand());

    List<String> labels = aggregate.grouping().labels();
    LabelSet grouped =
        aggregate.grouping().isWithout() ? operand.without(labels) : operand.keeping(labels);
    return switch (aggregate.operator()) {
      case TOPK, BOTTOMK -> operand;
      case COUNT_VALUES -> grouped.with(stringArguments(aggregate.children()));
      default -> grouped;
    };
  }

  private static LabelSet of(Binary binary) {
    if (!ExprTrees.isVector(binary.left()) || !ExprTrees.isVector(binary.right())) {
      return of(ExprTrees.isVector(binary.left()) ? binary.left() : binary.right());
    }
    LabelSet left = of(binary.left());
    LabelSet right = of(binary.right());
    Matching matching = binary.matching();
    if (binary.operator().isSet()) {
      return binary.operator().symbol().equals("or") ? left.or(right) : left;
    }
    return switch (matching.many()) {
      case LEFT -> left.with(matching.included());
      case RIGHT -> right.with(matching.included());
      case NONE ->
          matching.isOn() ? left.keeping(matching.labels()) : left.without(matching.labels());
    };
  }

  private static LabelSet of(Call call) {
    String name = call.function().name();
    if (name.startsWith("absent")) {
      VectorSelector selector = ExprTrees.selected(call.arguments().get(0));
      return selector == null
          ? NONE
          : NONE.with(selector.matchers().stream().map(LabelMatcher::name).toList());
    }
    for (Expr each : call.arguments()) {
      ValueType type = PromqlEngine.typeOf(each);
      if (type == ValueType.VECTOR || type == ValueType.MATRIX) {
        LabelSet labels = of(each);
        return name.equals("histogram_quantile")
            ? labels.without(List.of("le"))
            : labels.with(stringArguments(call.arguments()));
      }
    }
    return NONE;
  }

  /** Returns the string arguments, one of which names the created label. */
  private static List<String> stringArguments(List<Expr> arguments) {
    return arguments.stream()
        .filter(StringLiteral.class::isInstance)
        .map(each -> ((StringLiteral) each).value())
        .toList();
  }
}
