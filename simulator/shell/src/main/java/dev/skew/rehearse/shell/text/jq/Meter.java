package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.ToolException;
import java.time.DateTimeException;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.PathOutput;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.path.ArrayIndexPath;
import net.thisptr.jackson.jq.path.Path;
import org.jspecify.annotations.Nullable;

/** Charges the evaluation of a filter to a budget, and limits its depth and its values. */
final class Meter {

  static final int MAX_INDEX = 100_000;

  private static final int MAX_EVALUATION_DEPTH = 1_000;
  private static final int MAX_VALUE_DEPTH = 256;
  private static final int MAX_CACHED = 500_000;

  /** The built-in filters are compiled once, so they find the running meter here. */
  private static final ThreadLocal<Meter> CURRENT = new ThreadLocal<>();

  private final Budget budget;

  /** Values share their parts, so a small one in memory can be huge to print or compare. */
  private final IdentityHashMap<JsonNode, Long> sizes = new IdentityHashMap<>();

  private long cached;
  private int depth;

  Meter(Budget budget) {
    this.budget = budget;
  }

  static Meter current() {
    return Objects.requireNonNull(CURRENT.get());
  }

  Budget budget() {
    return budget;
  }

  void run(Expression filter, Scope scope, JsonNode input, Consumer<JsonNode> output)
      throws JsonQueryException {
    CURRENT.set(this);
    try {
      filter.apply(scope, input, output::accept);
    } catch (IllegalArgumentException
        | IllegalStateException
        | IndexOutOfBoundsException
        | ArithmeticException
        | ClassCastException
        | UnsupportedOperationException
        | DateTimeException e) {
      // The library leaves some arguments unchecked.
      throw new JsonQueryException("invalid argument: " + e.getMessage(), e);
    } finally {
      CURRENT.remove();
    }
  }

  /** About the length of a value as text. */
  long size(JsonNode value) {
    return size(value, 0);
  }

  private long size(JsonNode value, int level) {
    if (!value.isContainerNode()) {
      return value.isTextual() ? value.asText().length() + 1L : 2;
    }
    Long known = sizes.get(value);
    if (known != null) {
      return known;
    }
    if (level > MAX_VALUE_DEPTH) {
      throw new ToolException(2, "stopped: a value is nested more than 256 levels deep");
    }
    budget.spend(1 + value.size() / 4);
    long size = 2;
    for (JsonNode child : value) {
      size += size(child, level + 1);
    }
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      size += field.getKey().length();
    }
    Budget.requireLength(size);
    cached += value.size() + 4L;
    if (cached > MAX_CACHED) {
      sizes.clear();
      cached = 0;
    }
    sizes.put(value, size);
    return size;
  }

  static void checkIndex(JsonNode index) {
    if (index.asDouble() > MAX_INDEX) {
      throw new ToolException(Jq.RUNTIME_ERROR, "error: Array index too large");
    }
  }

  /** An expression that reports to the running meter. */
  record Metered(Expression inner) implements Expression {

    @Override
    public void apply(
        Scope scope, JsonNode in, @Nullable Path path, PathOutput output, boolean requiresPath)
        throws JsonQueryException {
      Meter meter = current();
      meter.budget.spend(1);
      try {
        if (++meter.depth > MAX_EVALUATION_DEPTH) {
          throw new ToolException(2, "stopped: recursion is too deep; check for an endless loop");
        }
        inner.apply(
            scope,
            in,
            path,
            (value, valuePath) -> {
              long size = meter.size(value);
              meter.budget.allocate(value.isTextual() ? size : 0);
              if (valuePath instanceof ArrayIndexPath element) {
                checkIndex(element.index);
              }
              output.emit(value, valuePath);
            },
            requiresPath);
      } finally {
        meter.depth--;
      }
    }

    @Override
    public String toString() {
      return inner.toString();
    }
  }
}
