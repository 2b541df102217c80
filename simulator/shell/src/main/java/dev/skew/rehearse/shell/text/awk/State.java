package dev.skew.rehearse.shell.text.awk;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.Regex;
import dev.skew.rehearse.shell.text.ToolException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The variables, input and output of a running program. */
final class State {

  /** Array elements stay in memory, so they cost more than other steps. */
  static final int STEPS_PER_ELEMENT = 10;

  private static final int MAX_CALL_DEPTH = 100;

  /** A scalar or an array, depending on its first use. */
  private static final class Cell {
    Object value = Values.UNSET;
    @Nullable Map<String, Object> elements;

    /** The caller's unused variable, which becomes an array if this parameter does. */
    @Nullable Cell origin;

    Map<String, Object> elements() {
      if (elements == null) {
        elements = origin == null ? new LinkedHashMap<>() : origin.elements();
      }
      return elements;
    }
  }

  private final Invocation invocation;
  private final Program program;
  private final Fields fields = new Fields(this);
  private final Records input = new Records(this);
  private final Map<String, Cell> globals = new HashMap<>();
  private final Map<String, Regex> regexes = new HashMap<>();
  private final Map<String, StringBuilder> openFiles = new LinkedHashMap<>();
  private RandomSource random = new Seed(0).random();
  private Map<String, Cell> locals = Map.of();
  private Object result = Values.UNSET;
  private int depth;

  State(Invocation invocation, Program program) {
    this.invocation = invocation;
    this.program = program;
    List.of("FS", "OFS").forEach(name -> set(name, " "));
    List.of("RS", "ORS").forEach(name -> set(name, "\n"));
    List.of("OFMT", "CONVFMT").forEach(name -> set(name, "%.6g"));
    List.of("NR", "FNR").forEach(name -> set(name, 0.0));
    set("SUBSEP", "\034");
  }

  Invocation invocation() {
    return invocation;
  }

  Budget budget() {
    return invocation.budget();
  }

  Fields fields() {
    return fields;
  }

  Records input() {
    return input;
  }

  void reseed(long value) {
    random = new Seed(value).random();
  }

  RandomSource random() {
    return random;
  }

  /** Accounts for one use of a value. */
  Object charged(Object value) {
    budget().scan(Values.text(value).length() / 4);
    return value;
  }

  private Cell cell(String name) {
    Cell local = locals.get(name);
    return local != null ? local : globals.computeIfAbsent(name, unused -> new Cell());
  }

  private Cell scalar(String name) {
    Cell cell = cell(name);
    if (cell.elements != null) {
      throw new ToolException(2, "illegal reference to array " + name);
    }
    return cell;
  }

  Object get(String name) {
    return name.equals("NF") ? (Object) (double) fields.count() : scalar(name).value;
  }

  void set(String name, Object value) {
    if (name.equals("NF")) {
      fields.setCount((int) Values.number(value));
    } else {
      scalar(name).value = value;
    }
  }

  boolean isArray(String name) {
    return cell(name).elements != null;
  }

  Map<String, Object> array(String name) {
    Cell cell = cell(name);
    if (!cell.value.equals(Values.UNSET)) {
      throw new ToolException(2, "illegal reference to variable " + name + " as an array");
    }
    return cell.elements();
  }

  double number(Node node) {
    return Values.number(node.evaluate(this));
  }

  boolean isTrue(Node node) {
    return Values.isTrue(node.evaluate(this));
  }

  String text(Node node) {
    return string(node.evaluate(this));
  }

  String text(String variable) {
    return string(get(variable));
  }

  String string(Object value) {
    return string(value, "CONVFMT");
  }

  private String string(Object value, String formatVariable) {
    if (!(value instanceof Double number)) {
      return Values.text(value);
    }
    if (Double.isFinite(number) && number == Math.rint(number) && Math.abs(number) < 1e30) {
      return new BigDecimal(number).toPlainString();
    }
    String format = Values.text(get(formatVariable));
    return Printf.format(format.contains("s") ? "%.6g" : format, List.of(number), this);
  }

  int compare(Object left, Object right) {
    return Values.isNumeric(left) && Values.isNumeric(right)
        ? Double.compare(Values.number(left) + 0.0, Values.number(right) + 0.0)
        : string(left).compareTo(string(right));
  }

  String join(List<Node> parts, String separator) {
    return join(parts, separator, "CONVFMT");
  }

  private String join(List<Node> parts, String separator, String formatVariable) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < parts.size(); i++) {
      out.append(i == 0 ? "" : separator);
      out.append(string(parts.get(i).evaluate(this), formatVariable));
      Budget.requireLength(out.length());
    }
    budget().scan(out.length() / 4);
    return out.toString();
  }

  Regex regex(Node node) {
    return regex(node instanceof Node.Match literal ? literal.regex() : text(node));
  }

  Regex regex(String source) {
    return regexes.computeIfAbsent(
        source, unused -> Regex.of(source, Regex.Syntax.AWK, /* ignoresCase= */ false, budget()));
  }

  Object call(String name, List<Node> arguments) {
    Program.Function function = Objects.requireNonNull(program.functions().get(name));
    if (arguments.size() > function.parameters().size()) {
      throw new ToolException(2, "too many arguments in call to " + name);
    }
    Map<String, Cell> frame = new HashMap<>();
    for (String parameter : function.parameters()) {
      int index = frame.size();
      frame.put(parameter, index < arguments.size() ? passed(arguments.get(index)) : new Cell());
    }
    budget().spend(1L + frame.size());
    Map<String, Cell> outer = locals;
    locals = frame;
    try {
      if (++depth > MAX_CALL_DEPTH) {
        throw new ToolException(2, "function calls are nested more than 100 levels deep");
      }
      return function.body().execute(this) == Statement.Flow.RETURN ? result : Values.UNSET;
    } finally {
      locals = outer;
      depth--;
    }
  }

  private Cell passed(Node argument) {
    Cell cell = new Cell();
    if (argument instanceof Node.Variable variable) {
      if (isArray(variable.name())) {
        return cell(variable.name());
      }
      cell.origin = cell(variable.name());
    }
    cell.value = argument.evaluate(this);
    return cell;
  }

  void setResult(Object value) {
    result = value;
  }

  /** The text of a {@code print} statement. */
  String printed(List<Node> arguments) {
    return (arguments.isEmpty() ? fields.line() : join(arguments, text("OFS"), "OFMT"))
        + text("ORS");
  }

  void write(String file, String text, boolean appends) {
    budget().scan(text.length());
    StringBuilder content = openFiles.get(file);
    if (content == null) {
      invocation.write(file, "", appends);
      content = new StringBuilder();
      openFiles.put(file, content);
    }
    if (file.startsWith("/dev/")) {
      invocation.write(file, text, /* appends= */ true);
    } else {
      Budget.requireLength(content.append(text).length());
    }
  }

  /** Flushes and closes a file, and returns whether it was open. */
  boolean close(String file) {
    StringBuilder content = openFiles.remove(file);
    if (content != null) {
      invocation.write(file, content.toString(), /* appends= */ true);
    }
    return input.close(file) || content != null;
  }

  void closeAll() {
    List.copyOf(openFiles.keySet()).forEach(this::close);
  }
}
