package dev.skew.observe.promql;

import java.util.List;

/**
 * The signature of a PromQL function.
 *
 * @param parameters the types of its arguments
 * @param optional the number of optional trailing parameters; -1 if the last is variadic
 */
public record Signature(String name, List<ValueType> parameters, int optional, ValueType result) {

  public Signature {
    parameters = List.copyOf(parameters);
  }

  boolean isVariadic() {
    return optional < 0;
  }

  int minArguments() {
    return parameters.size() - Math.abs(optional);
  }

  /** Returns the required type of the argument at an index. */
  ValueType parameter(int index) {
    return parameters.get(Math.min(index, parameters.size() - 1));
  }
}
