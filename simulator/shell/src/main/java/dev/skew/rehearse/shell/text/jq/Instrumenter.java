package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.node.TextNode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.internal.operators.BinaryOperator;
import net.thisptr.jackson.jq.internal.tree.StringInterpolation;

/**
 * Puts a {@link Meter} around every node of a compiled filter. jackson-jq has no hook for limits
 * and its tree is private, so this uses reflection; the tests of endless filters guard upgrades.
 */
final class Instrumenter {

  private static final String TREE = "net.thisptr.jackson.jq.internal.";

  /** The library would interpolate numbers in Java's format, such as 2.0 and 1.0E-4. */
  private static final Expression TO_TEXT =
      (scope, in, path, output, requiresPath) ->
          output.emit(TextNode.valueOf(Natives.text(in)), null);

  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The functions that the filter calls, as {@code name/arity}. */
  final Set<String> called = new LinkedHashSet<>();

  /** The functions that the filter defines, with their parameters. */
  final Set<String> defined = new HashSet<>();

  Expression instrument(Expression expression) {
    visit(expression);
    return new Meter.Metered(expression);
  }

  /** Instruments the expressions below a node. */
  void visit(Object node) {
    if (!node.getClass().getName().startsWith(TREE) || !visited.add(node)) {
      return;
    }
    Map<String, Object> values = new HashMap<>();
    try {
      for (Class<?> type = node.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
            Object value = field.get(node);
            if (value != null) {
              values.put(field.getName(), value);
              field.set(node, replacement(value));
            } else if (node instanceof StringInterpolation && field.getName().equals("formatter")) {
              field.set(node, TO_TEXT);
            }
          }
        }
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot instrument " + node.getClass(), e);
    }
    note(node.getClass().getSimpleName(), values);
  }

  private Object replacement(Object value) {
    if (value instanceof Expression expression) {
      return instrument(expression);
    }
    if (value instanceof BinaryOperator operator) {
      return new ExactOperator(operator);
    }
    if (value instanceof List<?> list) {
      return list.stream().map(each -> each == null ? null : replacement(each)).toList();
    }
    visit(value);
    return value;
  }

  private void note(String type, Map<String, Object> fields) {
    if (fields.get("args") instanceof List<?> arguments) {
      if (type.equals("FunctionCall")) {
        called.add(fields.get("name") + "/" + arguments.size());
      } else if (type.equals("FunctionDefinition")) {
        defined.add(fields.get("fname") + "/" + arguments.size());
        arguments.forEach(each -> defined.add(each.toString().replace("$", "") + "/0"));
      }
    }
  }
}
