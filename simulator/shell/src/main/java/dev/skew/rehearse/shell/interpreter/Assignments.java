package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.syntax.Arithmetic;
import dev.skew.rehearse.shell.syntax.Assignment;
import dev.skew.rehearse.shell.syntax.Escapes;
import dev.skew.rehearse.shell.syntax.SyntaxException;
import dev.skew.rehearse.shell.syntax.Word;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Assigns to variables and array elements, and evaluates arithmetic over them. */
final class Assignments {

  private static final Pattern ELEMENT = Pattern.compile("(\\w+)\\[(.*)]", Pattern.DOTALL);
  private static final Pattern KEYED = Pattern.compile("\\[([^\\]]*)]=(.*)", Pattern.DOTALL);
  private static final int MAX_INDEX = 1_000_000_000;

  private Assignments() {}

  /**
   * Expands and performs an assignment.
   *
   * @param isTemporary whether it is exported and holds only for the current command
   */
  static Task<Integer> perform(Context context, Assignment assignment, boolean isTemporary) {
    Expander expander = new Expander(context);
    String name = assignment.name();
    if (assignment.isArray()) {
      return Task.flat(assignment.values(), word -> elements(expander, word))
          .map(elements -> setArray(context, assignment, elements));
    }
    Word index = assignment.index();
    return (index == null ? Task.of("0") : expander.text(index))
        .then(
            key ->
                expander
                    .text(assignment.values().get(0))
                    .then(
                        value -> {
                          if (isTemporary) {
                            String old = context.variables().value(name, "");
                            context.variables().hide(name, /* inFunction= */ false);
                            context.variables().export(name, old);
                          }
                          set(context, name, key, value, assignment.isAppend());
                          return Commands.trace(
                              context, name + "=" + (value.isEmpty() ? "" : Escapes.quote(value)));
                        }));
  }

  /** An element of {@code name=(...)}; the index is empty unless one is given. */
  private record Element(String index, String value) {}

  private static Task<List<Element>> elements(Expander expander, Word word) {
    if (!KEYED.matcher(word.source()).matches()) {
      return expander
          .fields(List.of(word))
          .map(values -> values.stream().map(value -> new Element("", value)).toList());
    }
    return expander
        .text(word)
        .map(
            text -> {
              Matcher keyed = KEYED.matcher(text);
              return List.of(
                  keyed.matches()
                      ? new Element(keyed.group(1), keyed.group(2))
                      : new Element("", text));
            });
  }

  private static int setArray(Context context, Assignment assignment, List<Element> elements) {
    Variable old = context.variables().writable(assignment.name());
    Variable base = assignment.isAppend() ? old : old.cleared();
    Map<String, String> added = new LinkedHashMap<>();
    long next = base.is('A') ? 0 : base.nextIndex();
    for (Element element : elements) {
      if (base.is('A') && element.index().isEmpty()) {
        throw Jump.abort(
            "bash: " + assignment.name() + ": must use subscript when assigning associative array");
      }
      String key =
          element.index().isEmpty()
              ? String.valueOf(next)
              : key(context, assignment.name(), element.index());
      added.put(key, element.value());
      next = base.is('A') ? 0 : Long.parseLong(key) + 1;
    }
    context.job().spend(base.elements().size() / 50);
    context.variables().put(assignment.name(), base.marked('a', !base.is('A')).with(added));
    return 0;
  }

  static void set(Context context, String name, String index, String value, boolean isAppend) {
    if (!Variables.isName(name)) {
      throw Jump.abort("bash: $" + name + ": cannot assign in this way");
    }
    String key = key(context, name, index);
    Variable old = context.variables().writable(name);
    String before = isAppend ? old.elements().getOrDefault(key, "") : "";
    String after =
        old.is('i')
            ? String.valueOf(calculate(context, before) + calculate(context, value))
            : before + value;
    boolean isExported = old.is('x') || context.state().options.contains("allexport");
    context.job().spendOn(after.length() + 40L * old.elements().size());
    context.variables().put(name, old.with(key, after).marked('x', isExported));
  }

  /** The key of the element that a subscript denotes. */
  static String key(Context context, String name, String index) {
    Variable variable = context.variables().get(name);
    if (variable.is('A') || index.equals("0")) {
      return index;
    }
    long given = calculate(context, index);
    context.job().spendOn(given < 0 ? 4L * variable.elements().size() : 0);
    long position = given < 0 ? variable.nextIndex() + given : given;
    if (position < 0 || position > MAX_INDEX) {
      throw Jump.abort("bash: " + name + ": bad array subscript");
    }
    return String.valueOf(position);
  }

  /** The name and subscript of {@code name} or {@code name[subscript]}. */
  static List<String> reference(String text) {
    Matcher element = ELEMENT.matcher(text);
    return element.matches() ? List.of(element.group(1), element.group(2)) : List.of(text, "0");
  }

  static long calculate(Context context, String expression) {
    context.job().spend(expression.length() / 100);
    try {
      return Arithmetic.evaluate(expression, new Store(context.deeper()));
    } catch (SyntaxException e) {
      throw Jump.abort(String.valueOf(e.getMessage()));
    }
  }

  private record Store(Context context) implements Arithmetic.Store {

    @Override
    public String get(String text) {
      List<String> reference = reference(text);
      String name = reference.get(0);
      String value =
          context.variables().get(name).elements().get(key(context, name, reference.get(1)));
      if (value == null) {
        return Parameters.special(context, name).orElse("");
      }
      context.job().spend(value.matches("-?\\d{1,19}") ? 0 : 1 + value.length() / 100);
      return value;
    }

    @Override
    public void set(String text, long value) {
      List<String> reference = reference(text);
      Assignments.set(context, reference.get(0), reference.get(1), String.valueOf(value), false);
    }
  }
}
