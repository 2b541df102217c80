package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.text.Escapes;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.Lines;
import dev.skew.rehearse.shell.text.ToolException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads records from the operands in {@code ARGV} and from files that {@code getline} names. */
final class Records {

  private final State state;
  private final Map<String, Iterator<String>> files = new HashMap<>();
  private Iterator<String> current = Collections.emptyIterator();
  private int operand;
  private boolean hasOpenedFile;

  Records(State state) {
    this.state = state;
  }

  /** Performs {@code NAME=VALUE}; returns false if the text has another form. */
  boolean assign(String text) {
    if (!text.matches("(?s)[A-Za-z_]\\w*=.*")) {
      return false;
    }
    int equals = text.indexOf('=');
    state.set(
        text.substring(0, equals), new Values.Input(Escapes.expand(text.substring(equals + 1))));
    return true;
  }

  /** Reads the next record of the main input; returns false at the end. */
  boolean readInto(Node.Target target) {
    while (!current.hasNext()) {
      if (!openNext()) {
        return false;
      }
    }
    for (String counter : List.of("NR", "FNR")) {
      state.set(counter, Values.number(state.get(counter)) + 1);
    }
    target.locate(state).writer().accept(new Values.Input(current.next()));
    return true;
  }

  /** Returns 1 for a record, 0 at the end, and -1 if the file cannot be read. */
  double readInto(Node.Target target, String file) {
    Iterator<String> records = files.get(file);
    if (records == null) {
      Optional<String> text = state.invocation().tryRead(file);
      if (text.isEmpty()) {
        return -1;
      }
      records = split(text.get());
      files.put(file, records);
    }
    if (!records.hasNext()) {
      return 0;
    }
    target.locate(state).writer().accept(new Values.Input(records.next()));
    return 1;
  }

  boolean close(String file) {
    return files.remove(file) != null;
  }

  void skipFile() {
    current = Collections.emptyIterator();
  }

  private boolean openNext() {
    while (++operand < Values.number(state.get("ARGC"))) {
      state.budget().spend(1);
      String name = state.string(state.array("ARGV").getOrDefault(Integer.toString(operand), ""));
      if (!name.isEmpty() && !assign(name)) {
        open(name);
        return true;
      }
    }
    if (hasOpenedFile) {
      return false;
    }
    open("-");
    return true;
  }

  private void open(String name) {
    Invocation io = state.invocation();
    String text =
        io.tryRead(name)
            .orElseThrow(
                () -> new ToolException(2, "cannot open " + name + " (" + io.readError() + ")"));
    hasOpenedFile = true;
    state.set("FILENAME", name);
    state.set("FNR", 0.0);
    current = split(text);
  }

  private Iterator<String> split(String text) {
    String separator = state.text("RS");
    List<String> records;
    if (separator.isEmpty()) {
      String trimmed = state.regex("^\n+|\n+$").replace(text, 1, 2, match -> "").text();
      records = state.regex("\n\n+").split(trimmed);
    } else if (separator.length() == 1) {
      records = Lines.split(text, separator);
    } else {
      records = state.regex(separator).split(text);
    }
    int last = records.size() - 1;
    return (records.get(last).isEmpty() ? records.subList(0, last) : records).iterator();
  }
}
