package dev.skew.observe.template;

import dev.skew.observe.template.Execution.Failure;
import dev.skew.observe.template.Node.Location;
import java.util.List;
import java.util.function.Function;

/**
 * A template function.
 *
 * @param parameters the types of its arguments; the last may repeat if it is variadic
 */
record TemplateFunction(
    String name, List<Type> parameters, boolean isVariadic, Function<Call, Object> body) {

  /** The type of a parameter. */
  enum Type {
    ANY("interface {}"),
    STRING("string"),

    SAMPLE("*template.sample"),
    VECTOR("template.queryResult");

    private final String goName;

    Type(String goName) {
      this.goName = goName;
    }

    boolean accepts(Object value) {
      return switch (this) {
        case ANY -> true;
        case STRING -> value instanceof String;

        case SAMPLE -> value instanceof TemplateSample;
        case VECTOR -> value instanceof List;
      };
    }
  }

  /** The arguments of a call, which have the declared types. */
  record Call(List<Object> values, Functions.Context context) {

    Object get(int position) {
      return values.get(position);
    }

    /** All but the first. */
    List<Object> rest() {
      return values.subList(1, values.size());
    }

    double number() {
      return Humanize.number(get(0));
    }

    String text(int position) {
      return (String) get(position);
    }

    TemplateSample sample(int position) {
      return (TemplateSample) get(position);
    }

    @SuppressWarnings("unchecked") // the only list type in templates
    List<TemplateSample> vector(int position) {
      return (List<TemplateSample>) get(position);
    }
  }

  Object apply(List<Object> arguments, Functions.Context context) {
    return body.apply(new Call(arguments, context));
  }

  void requireCount(int given, Location location) {
    int min = parameters.size() - (isVariadic ? 1 : 0);
    if (given < min || (given > min && !isVariadic)) {
      throw new Failure(
          location,
          "wrong number of args for %s: want %s%d got %d"
              .formatted(name, isVariadic ? "at least " : "", min, given));
    }
  }

  Object requireType(int index, Object value, Location location) {
    Type type = parameters.get(Math.min(index, parameters.size() - 1));
    if (!type.accepts(value)) {
      throw new Failure(
          location,
          "wrong type for value; expected %s; got %s"
              .formatted(type.goName, GoFormat.typeOf(value)));
    }
    return value;
  }
}
