package dev.skew.observe.promql;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import java.util.List;

/** The result of a query. */
public sealed interface PromqlResult {

  /** Returns the result type, as in the HTTP API. */
  ValueType type();

  record Scalar(long atMillis, double value) implements PromqlResult {

    @Override
    public ValueType type() {
      return ValueType.SCALAR;
    }
  }

  record Text(long atMillis, String value) implements PromqlResult {

    @Override
    public ValueType type() {
      return ValueType.STRING;
    }
  }

  /** An instant vector in evaluation order, which {@code sort} and {@code topk} determine. */
  record Vector(List<Sample> samples) implements PromqlResult {

    @Override
    public ValueType type() {
      return ValueType.VECTOR;
    }
  }

  /** A range vector, sorted by labels. */
  record Matrix(List<Points> series) implements PromqlResult {

    @Override
    public ValueType type() {
      return ValueType.MATRIX;
    }
  }

  record Sample(Labels labels, long atMillis, double value) {}

  /** One series of a matrix. */
  record Points(Labels labels, Samples samples) {}
}
