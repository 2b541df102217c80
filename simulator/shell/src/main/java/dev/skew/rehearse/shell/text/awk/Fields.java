package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.text.Lines;
import dev.skew.rehearse.shell.text.ToolException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current record and its fields, which are split when first used. */
final class Fields {

  private static final int MAX_FIELDS = 100_000;

  private final State state;
  private String line = "";
  private String separator = " ";
  private @Nullable List<String> fields;

  Fields(State state) {
    this.state = state;
  }

  String line() {
    return line;
  }

  int count() {
    return fields().size();
  }

  Object get(int number) {
    check(number);
    if (number == 0) {
      return new Values.Input(line);
    }
    return new Values.Input(number <= count() ? fields().get(number - 1) : "");
  }

  void set(int number, String text) {
    if (number == 0) {
      line = text;
      separator = state.text("FS");
      fields = null;
      return;
    }
    check(number);
    resize(Math.max(number, count()));
    fields().set(number - 1, text);
    rebuild();
  }

  void setCount(int count) {
    check(count);
    resize(count);
    rebuild();
  }

  private static void check(int number) {
    if (number < 0) {
      throw new ToolException(2, "negative field index $" + number);
    }
  }

  private void resize(int count) {
    if (count > MAX_FIELDS) {
      throw new ToolException(2, "a record is limited to " + MAX_FIELDS + " fields");
    }
    List<String> all = fields();
    while (all.size() < count) {
      all.add("");
    }
    all.subList(count, all.size()).clear();
  }

  private void rebuild() {
    String glue = state.text("OFS");
    state.budget().spend(count());
    state.budget().allocate(fields().stream().mapToLong(f -> f.length() + glue.length()).sum());
    line = String.join(glue, fields());
  }

  private List<String> fields() {
    if (fields == null) {
      fields = new ArrayList<>();
      for (String part : state.text("RS").isEmpty() ? Lines.of(line) : List.of(line)) {
        fields.addAll(split(part, separator, /* isRegex= */ false));
      }
    }
    return fields;
  }

  List<String> split(String text, String by, boolean isRegex) {
    state.budget().scan(text.length());
    if (text.isEmpty()) {
      return List.of();
    }
    if (by.isEmpty()) {
      state.budget().spend(text.length());
      return text.codePoints().mapToObj(Character::toString).toList();
    }
    if (isRegex || by.length() > 1) {
      return state.regex(by).split(text);
    }
    return by.equals(" ") ? Lines.words(text) : Lines.split(text, by);
  }
}
