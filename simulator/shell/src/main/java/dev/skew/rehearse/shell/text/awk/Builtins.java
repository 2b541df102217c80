package dev.skew.rehearse.shell.text.awk;

import static java.util.Map.entry;

import com.google.re2j.Matcher;
import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.Regex;
import dev.skew.rehearse.shell.text.Strftime;
import dev.skew.rehearse.shell.text.ToolException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.DoubleUnaryOperator;

/** The built-in functions. */
final class Builtins {

  private record Builtin(
      int minArguments, int maxArguments, BiFunction<State, List<Node>, Object> body) {}

  private static final Map<String, Builtin> ALL =
      Map.ofEntries(
          entry("length", new Builtin(0, 1, Builtins::length)),
          entry("substr", new Builtin(2, 3, Builtins::substr)),
          entry("index", new Builtin(2, 2, Builtins::index)),
          entry("split", new Builtin(2, 3, Builtins::split)),
          entry("sub", new Builtin(2, 3, (s, a) -> substitute(s, a, 1))),
          entry("gsub", new Builtin(2, 3, (s, a) -> substitute(s, a, Integer.MAX_VALUE))),
          entry("match", new Builtin(2, 2, Builtins::match)),
          entry("sprintf", new Builtin(1, Integer.MAX_VALUE, Builtins::sprintf)),
          entry("tolower", new Builtin(1, 1, (s, a) -> s.text(a.get(0)).toLowerCase(Locale.ROOT))),
          entry("toupper", new Builtin(1, 1, (s, a) -> s.text(a.get(0)).toUpperCase(Locale.ROOT))),
          entry("int", math(x -> x < 0 ? Math.ceil(x) : Math.floor(x))),
          entry("sqrt", math(StrictMath::sqrt)),
          entry("exp", math(StrictMath::exp)),
          entry("log", math(StrictMath::log)),
          entry("sin", math(StrictMath::sin)),
          entry("cos", math(StrictMath::cos)),
          entry(
              "atan2",
              new Builtin(
                  2, 2, (s, a) -> StrictMath.atan2(s.number(a.get(0)), s.number(a.get(1))))),
          entry("rand", new Builtin(0, 0, (s, a) -> s.random().nextDouble())),
          entry("srand", new Builtin(0, 1, Builtins::srand)),
          entry("systime", new Builtin(0, 0, (s, a) -> now(s))),
          entry("strftime", new Builtin(1, 3, Builtins::strftime)),
          entry("close", new Builtin(1, 1, (s, a) -> s.close(s.text(a.get(0))) ? 0.0 : -1.0)),
          entry("fflush", new Builtin(0, 1, (s, a) -> 0.0)));

  private Builtins() {}

  static boolean has(String name) {
    return ALL.containsKey(name) || name.equals("system");
  }

  static Node call(String name, List<Node> arguments) {
    if (name.equals("system")) {
      throw ToolException.unsupported("system()");
    }
    Builtin builtin = Objects.requireNonNull(ALL.get(name));
    if (name.equals("match") && arguments.size() == 3) {
      throw ToolException.unsupported("the third argument of match()");
    }
    if (arguments.size() < builtin.minArguments() || arguments.size() > builtin.maxArguments()) {
      throw new ToolException(2, "wrong number of arguments in call to " + name);
    }
    return state -> state.charged(builtin.body().apply(state, arguments));
  }

  private static Builtin math(DoubleUnaryOperator function) {
    return new Builtin(1, 1, (s, a) -> function.applyAsDouble(s.number(a.get(0))));
  }

  private static double now(State state) {
    return Math.floor(state.invocation().nowSeconds());
  }

  private static Object strftime(State state, List<Node> arguments) {
    String format = state.text(arguments.get(0));
    double seconds = arguments.size() > 1 ? state.number(arguments.get(1)) : now(state);
    return Strftime.format(format, seconds);
  }

  private static Object srand(State state, List<Node> arguments) {
    double seed = arguments.isEmpty() ? now(state) : state.number(arguments.get(0));
    double previous = Values.number(state.get("(seed)"));
    state.set("(seed)", seed);
    state.reseed((long) seed);
    return previous;
  }

  private static Object length(State state, List<Node> arguments) {
    Node argument = arguments.isEmpty() ? ExpressionParser.RECORD : arguments.get(0);
    if (argument instanceof Node.Variable variable && state.isArray(variable.name())) {
      return (double) state.array(variable.name()).size();
    }
    return (double) state.text(argument).length();
  }

  private static Object substr(State state, List<Node> arguments) {
    String text = state.text(arguments.get(0));
    long start = Math.max(1, (int) state.number(arguments.get(1))) - 1L;
    long length = arguments.size() > 2 ? (int) state.number(arguments.get(2)) : text.length();
    long end = Math.min(text.length(), start + length);
    return start < end ? text.substring((int) start, (int) end) : "";
  }

  private static Object index(State state, List<Node> arguments) {
    String text = state.text(arguments.get(0));
    String part = state.text(arguments.get(1));
    state.budget().scan((long) text.length() * part.length() / 16);
    return text.indexOf(part) + 1.0;
  }

  private static Object split(State state, List<Node> arguments) {
    if (!(arguments.get(1) instanceof Node.Variable array)) {
      throw new ToolException(2, "split: the second argument is not an array");
    }
    String text = state.text(arguments.get(0));
    Node by = arguments.size() > 2 ? arguments.get(2) : new Node.Variable("FS");
    List<String> parts =
        by instanceof Node.Match literal
            ? state.fields().split(text, literal.regex(), /* isRegex= */ true)
            : state.fields().split(text, state.text(by), /* isRegex= */ false);
    state.budget().spend(4L * parts.size());
    Map<String, Object> elements = state.array(array.name());
    elements.clear();
    for (String part : parts) {
      elements.put(Integer.toString(elements.size() + 1), new Values.Input(part));
    }
    return (double) parts.size();
  }

  private static Object substitute(State state, List<Node> arguments, int limit) {
    Regex regex = state.regex(arguments.get(0));
    String template = state.text(arguments.get(1));
    Node subject = arguments.size() > 2 ? arguments.get(2) : ExpressionParser.RECORD;
    if (!(subject instanceof Node.Target target)) {
      throw new ToolException(2, "the third argument of sub or gsub is not a variable");
    }
    Node.Slot slot = target.locate(state);
    Regex.Replaced replaced =
        regex.replace(state.string(slot.reader().get()), 1, limit, m -> fill(template, m.group()));
    if (replaced.count() > 0) {
      slot.writer().accept(replaced.text());
    }
    return (double) replaced.count();
  }

  private static String fill(String template, String match) {
    StringBuilder out = new StringBuilder();
    int at = 0;
    while (at < template.length()) {
      if (template.startsWith("\\&", at) || template.startsWith("\\\\", at)) {
        out.append(template.charAt(++at));
      } else if (template.charAt(at) == '&') {
        Budget.requireLength(out.append(match).length());
      } else {
        out.append(template.charAt(at));
      }
      at++;
    }
    return out.toString();
  }

  private static Object match(State state, List<Node> arguments) {
    String text = state.text(arguments.get(0));
    Regex regex = state.regex(arguments.get(1));
    Matcher matcher = regex.matcher(text);
    boolean isFound = regex.find(matcher, text, 0);
    double start = isFound ? matcher.start() + 1 : 0;
    state.set("RSTART", start);
    state.set("RLENGTH", isFound ? (double) (matcher.end() - matcher.start()) : -1.0);
    return start;
  }

  private static Object sprintf(State state, List<Node> arguments) {
    String format = state.text(arguments.get(0));
    return Printf.format(
        format, arguments.stream().skip(1).map(each -> each.evaluate(state)).toList(), state);
  }
}
