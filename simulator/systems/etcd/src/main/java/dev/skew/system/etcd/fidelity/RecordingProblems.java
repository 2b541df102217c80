package dev.skew.system.etcd.fidelity;

import java.util.ArrayList;
import java.util.List;

/** Collects the errors in a set of recordings, so that all are reported at once. */
final class RecordingProblems {

  /** Further errors in the same file are omitted. */
  private static final int MAX_PER_FILE = 20;

  private final List<String> messages = new ArrayList<>();
  private String lastFile = "";
  private int inLastFile;

  void add(String file, int line, String message) {
    inLastFile = file.equals(lastFile) ? inLastFile + 1 : 1;
    lastFile = file;
    if (inLastFile <= MAX_PER_FILE) {
      messages.add(file + ":" + line + ": " + message);
    } else if (inLastFile == MAX_PER_FILE + 1) {
      messages.add(file + ": further errors omitted");
    }
  }

  void add(String location, String message) {
    messages.add(location + ": " + message);
  }

  List<String> messages() {
    return List.copyOf(messages);
  }

  /**
   * @throws RecordingException if there is any problem
   */
  void throwIfAny() {
    if (!messages.isEmpty()) {
      throw new RecordingException(messages);
    }
  }
}
