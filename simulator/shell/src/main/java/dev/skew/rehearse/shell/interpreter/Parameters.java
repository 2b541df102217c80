package dev.skew.rehearse.shell.interpreter;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.WorkMeter;
import dev.skew.rehearse.shell.syntax.Glob;
import dev.skew.rehearse.shell.syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The expansion of one {@code $name} or <code>${...}</code>. */
record Parameters(Context context, Expander expander, Word.Parameter parameter) {

  private static final int PID = 4242;

  Task<List<WordFragment>> expand() {
    Word index = parameter.index();
    return (index == null ? Task.of("0") : expander.text(index)).then(this::expand);
  }

  private Task<List<WordFragment>> expand(String index) {
    String name = parameter.name();
    String all;
    if (name.equals("@") || name.equals("*")) {
      all = name;
    } else if (index.equals("@") || index.equals("*")) {
      all = index;
    } else {
      all = "";
    }
    List<String> values = values(index, !all.isEmpty());
    context.job().spendOn(4L * values.size());
    if (parameter.operator().matches(":?[-=+?]")) {
      return fallback(values, all, index);
    }
    if (values.isEmpty() && all.isEmpty() && context.state().options.contains("nounset")) {
      throw Jump.abort("bash: " + name + ": unbound variable");
    }
    List<String> present = values.isEmpty() && all.isEmpty() ? List.of("") : values;
    if (parameter.prefix().equals("#")) {
      int length =
          all.isEmpty()
              ? present.get(0).codePointCount(0, present.get(0).length())
              : present.size();
      return Task.of(pieces(List.of(String.valueOf(length)), ""));
    }
    return transformed(present, !all.isEmpty()).map(changed -> pieces(changed, all));
  }

  /** The values; none if the parameter is unset. */
  private List<String> values(String index, boolean isAll) {
    String name = parameter.name();
    boolean isIndirect = parameter.prefix().equals("!");
    if (isAll) {
      Map<String, String> elements = context.variables().get(name).elements();
      return Variables.isName(name)
          ? List.copyOf(isIndirect ? elements.keySet() : elements.values())
          : context.state().arguments;
    }
    return value(name, index)
        .flatMap(value -> isIndirect ? value(value, "0") : Optional.of(value))
        .stream()
        .toList();
  }

  private Optional<String> value(String name, String index) {
    ShellState state = context.state();
    if (name.matches("\\d{1,6}")) {
      int position = Integer.parseInt(name);
      return position == 0
          ? Optional.of(state.name)
          : Optional.of(state.arguments)
              .filter(all -> position <= all.size())
              .map(all -> all.get(position - 1));
    }
    Map<String, String> elements = context.variables().get(name).elements();
    if (!elements.isEmpty()) {
      return Optional.ofNullable(elements.get(Assignments.key(context, name, index)));
    }
    return special(context, name);
  }

  /** The parameters that the shell computes. */
  static Optional<String> special(Context context, String name) {
    ShellState state = context.state();
    long date = context.job().session.hosts().premises().dateNanos(state.host);
    return Optional.ofNullable(
        switch (name) {
          case "?" -> String.valueOf(state.status);
          case "#" -> String.valueOf(state.arguments.size());
          case "$" -> String.valueOf(PID);
          case "-" -> StateBuiltins.optionLetters(state);
          case "RANDOM" -> String.valueOf(context.job().commands.random());
          case "SECONDS" -> String.valueOf(context.job().commands.seconds());
          case "EPOCHSECONDS" -> String.valueOf(date / SimTime.SECOND);
          default -> null;
        });
  }

  private Task<List<WordFragment>> fallback(List<String> values, String all, String index) {
    String operator = parameter.operator();
    Word argument = parameter.arguments().get(0);
    boolean isMissing =
        values.isEmpty() || (operator.startsWith(":") && values.equals(List.of("")));
    if (isMissing == operator.endsWith("+")) {
      return Task.of(pieces(isMissing ? List.of("") : values, all));
    }
    if (operator.endsWith("?")) {
      String standard =
          operator.startsWith(":") ? "parameter null or not set" : "parameter not set";
      return expander
          .text(argument)
          .map(
              reason -> {
                throw Jump.abort(
                    "bash: " + parameter.name() + ": " + (reason.isEmpty() ? standard : reason));
              });
    }
    if (operator.endsWith("=")) {
      return expander
          .text(argument)
          .map(
              value -> {
                Assignments.set(context, parameter.name(), index, value, /* isAppend= */ false);
                return pieces(List.of(value), "");
              });
    }
    return expander
        .pieces(argument)
        .map(
            pieces ->
                pieces.isEmpty()
                    ? pieces(List.of(""), "")
                    : pieces.stream().map(this::expanded).toList());
  }

  private WordFragment expanded(WordFragment piece) {
    boolean isFixed =
        piece.kind() == WordFragment.Kind.QUOTED || piece.kind() == WordFragment.Kind.BOUNDARY;
    return isFixed ? piece : WordFragment.of(piece.text(), parameter.isQuoted());
  }

  private Task<List<String>> transformed(List<String> values, boolean isAll) {
    List<Word> arguments = parameter.arguments();
    if (parameter.operator().isEmpty()) {
      return Task.of(values);
    }
    if (parameter.operator().equals(":")) {
      return Task.each(arguments, expander::number).map(range -> slice(values, isAll, range));
    }
    Task<String> replacement = arguments.size() > 1 ? expander.text(arguments.get(1)) : Task.of("");
    return expander
        .pattern(arguments.get(0))
        .then(
            pattern ->
                replacement.map(
                    text ->
                        values.stream()
                            .map(value -> edited(value, new Glob(pattern), text))
                            .toList()));
  }

  private String edited(String value, Glob glob, String replacement) {
    String operator = parameter.operator();
    context.job().spendOnMatch(value, glob.pattern().length());
    String edited =
        switch (operator) {
          case "#", "##" -> glob.removePrefix(value, operator.length() == 2);
          case "%", "%%" -> glob.removeSuffix(value, operator.length() == 2);
          case "^", "^^", ",", ",," -> recased(value, glob);
          default -> glob.replace(value, operator, replacement, WorkMeter.MAX_CHARACTERS);
        };
    context.job().spendOn(10L * edited.length());
    return edited;
  }

  private String recased(String value, Glob glob) {
    StringBuilder text = new StringBuilder(value);
    int end = parameter.operator().length() == 2 ? value.length() : Math.min(1, value.length());
    for (int i = 0; i < end; i++) {
      char c = value.charAt(i);
      if (glob.pattern().isEmpty() || glob.matches(String.valueOf(c))) {
        text.setCharAt(
            i,
            parameter.operator().startsWith("^")
                ? Character.toUpperCase(c)
                : Character.toLowerCase(c));
      }
    }
    return text.toString();
  }

  private List<String> slice(List<String> values, boolean isAll, List<Long> range) {
    List<String> items = new ArrayList<>(values);
    if (isAll && !Variables.isName(parameter.name())) {
      items.add(0, context.state().name);
    }
    int size = isAll ? items.size() : values.get(0).length();
    long offset = range.get(0) < 0 ? size + range.get(0) : range.get(0);
    int start = offset < 0 ? size : (int) Math.min(size, offset);
    long length = range.size() > 1 ? Math.min(size, range.get(1)) : size;
    long end = length < 0 ? size + length : Math.min(size, start + length);
    if (end < start && start < size) {
      throw Jump.abort("bash: " + length + ": substring expression < 0");
    }
    int stop = (int) Math.max(start, end);
    return isAll ? items.subList(start, stop) : List.of(values.get(0).substring(start, stop));
  }

  /** The values as pieces; {@code all} is {@code @}, {@code *} or empty for a single value. */
  private List<WordFragment> pieces(List<String> values, String all) {
    if (all.equals("*") && parameter.isQuoted()) {
      String separators = context.variables().value("IFS", " ");
      return List.of(
          WordFragment.of(
              String.join(separators.substring(0, Math.min(1, separators.length())), values),
              /* isQuoted= */ true));
    }
    List<WordFragment> pieces = new ArrayList<>();
    for (String value : values) {
      if (!pieces.isEmpty()) {
        pieces.add(WordFragment.BOUNDARY);
      }
      pieces.add(WordFragment.of(value, parameter.isQuoted()));
    }
    return pieces;
  }
}
