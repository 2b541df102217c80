package dev.skew.observe.template;

import static dev.skew.observe.template.Shape.ANY;
import static dev.skew.observe.template.Shape.BOOLEAN;
import static dev.skew.observe.template.Shape.INTEGER;
import static dev.skew.observe.template.Shape.STRING;
import static dev.skew.observe.template.Shape.STRINGS;
import static dev.skew.observe.template.Shape.TIME;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The types of the functions in Alertmanager's templates ({@code template/template.go}). */
final class ReceiverFunctions {
  private static final Map<String, Signature> ALL = new HashMap<>(); // never iterated

  /**
   * What a function takes and gives.
   *
   * @param since the minor version that added it
   * @param isVariadic whether its last parameter can be repeated or omitted
   */
  private record Signature(int since, Shape result, List<Shape> parameters, boolean isVariadic) {}

  private ReceiverFunctions() {}

  static {
    addVariadic("and or index slice call", 0, ANY, ANY, ANY);
    addVariadic("print println html js urlquery", 0, STRING, ANY);
    addVariadic("printf", 0, STRING, STRING, ANY);
    addVariadic("eq", 0, BOOLEAN, ANY, ANY, ANY);
    add("ne lt le gt ge", 0, BOOLEAN, ANY, ANY);
    add("not", 0, BOOLEAN, ANY);
    add("len", 0, INTEGER, ANY);

    add("toUpper toLower title", 0, STRING, STRING);
    add("join", 0, STRING, STRING, STRINGS);
    add("match", 0, BOOLEAN, STRING, STRING);
    add("safeHtml", 0, ANY, STRING);
    add("reReplaceAll", 0, STRING, STRING, STRING, STRING);
    addVariadic("stringSlice", 20, STRINGS, STRING);
    add("trimSpace", 26, STRING, STRING);
    add("date", 28, STRING, STRING, TIME);
    add("tz", 28, TIME, STRING, TIME);
    add("since", 28, ANY, TIME);
    add("humanizeDuration", 28, STRING, ANY);
    add("safeUrl", 30, ANY, STRING);
    add("urlUnescape", 30, STRING, STRING);
    add("toJson", 30, STRING, ANY);
    addVariadic("list dict append", 32, ANY, ANY);
    add("now", 33, TIME);
    add("toDate mustToDate", 34, TIME, STRING, STRING);
    add("routeLabels base64encode base64decode", 34, STRING, STRING);

    // Only the Alertmanager of Mimir has these.
    addVariadic(
        "tenantID grafanaExploreURL queryFromGeneratorURL", ReceiverTemplate.LATEST, STRING, ANY);
  }

  private static void add(String names, int since, Shape result, Shape... parameters) {
    put(names, new Signature(since, result, List.of(parameters), /* isVariadic= */ false));
  }

  private static void addVariadic(String names, int since, Shape result, Shape... parameters) {
    put(names, new Signature(since, result, List.of(parameters), /* isVariadic= */ true));
  }

  private static void put(String names, Signature signature) {
    for (String name : names.split(" ", -1)) {
      ALL.put(name, signature);
    }
  }

  static boolean exists(String name, int release) {
    Signature signature = ALL.get(name);
    return signature != null && signature.since() <= release;
  }

  /**
   * The result of a call: a constant or a {@link Shape}.
   *
   * @throws IllegalArgumentException if the call fails whatever the unknown values are
   */
  static Object apply(String name, List<Object> arguments, SampleNotification sample) {
    Signature signature = Objects.requireNonNull(ALL.get(name), name);
    requireFit(name, signature, arguments);
    return switch (name) {
      case "eq", "ne", "lt", "le", "gt", "ge" -> compare(name, arguments);
      case "not" -> arguments.get(0) instanceof Boolean truth ? Boolean.valueOf(!truth) : BOOLEAN;
      case "len" -> length(Shape.of(arguments.get(0)), sample);
      case "index" -> index(arguments);
      default -> signature.result();
    };
  }

  private static void requireFit(String name, Signature signature, List<Object> arguments) {
    List<Shape> parameters = signature.parameters();
    int least = parameters.size() - (signature.isVariadic() ? 1 : 0);
    if (arguments.size() < least || (arguments.size() > least && !signature.isVariadic())) {
      throw new IllegalArgumentException(
          "wrong number of arguments for %s: it needs %d, and gets %d"
              .formatted(name, least, arguments.size()));
    }
    for (int i = 0; i < arguments.size(); i++) {
      Shape wanted = parameters.get(Math.min(i, parameters.size() - 1));
      Shape given = Shape.of(arguments.get(i));
      if (wanted != given
          && wanted != ANY
          && given != ANY
          && !(wanted == STRINGS && given == Shape.NOTHING)) {
        throw new IllegalArgumentException(
            "%s needs %s, and gets %s".formatted(name, wanted.noun(), given.noun()));
      }
    }
  }

  private static Object compare(String name, List<Object> arguments) {
    Object left = arguments.get(0);
    Object right = arguments.get(1);
    List<Shape> shapes = List.of(Shape.of(left), Shape.of(right));
    if (shapes.contains(ANY) || shapes.contains(Shape.NOTHING)) {
      return BOOLEAN;
    }
    if (shapes.get(0) != shapes.get(1) && shapes.stream().anyMatch(Shape::isBasic)) {
      throw new IllegalArgumentException(
          "%s cannot compare %s with %s"
              .formatted(name, shapes.get(0).noun(), shapes.get(1).noun()));
    }
    if (left instanceof Shape || right instanceof Shape || arguments.size() > 2) {
      return BOOLEAN;
    }
    return switch (name) {
      case "eq" -> left.equals(right);
      case "ne" -> !left.equals(right);
      case "lt" -> GoComparisons.isLess(left, right);
      case "gt" -> GoComparisons.isLess(right, left);
      case "le" -> !GoComparisons.isLess(right, left);
      default -> !GoComparisons.isLess(left, right);
    };
  }

  private static Object length(Shape shape, SampleNotification sample) {
    if (!shape.isCollection() && shape != STRING && shape != ANY) {
      throw new IllegalArgumentException("len cannot measure " + shape.noun());
    }
    return sample.lengthOf(shape);
  }

  private static Object index(List<Object> arguments) {
    if (arguments.size() != 2) {
      return ANY;
    }
    Shape owner = Shape.of(arguments.get(0));
    Shape key = Shape.of(arguments.get(1));
    if (owner == Shape.NO_ALERTS) {
      throw new IllegalArgumentException("index is out of range while no alert is resolved");
    }
    boolean fits =
        (owner.isCollection() || owner == STRING)
            && (key == ANY || key == (owner == Shape.LABELS ? STRING : INTEGER));
    if (!fits && owner != ANY && key != Shape.NOTHING) {
      throw new IllegalArgumentException(
          "index cannot look up %s in %s".formatted(key.noun(), owner.noun()));
    }
    return owner.element();
  }
}
