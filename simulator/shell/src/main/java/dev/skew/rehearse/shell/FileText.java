package dev.skew.rehearse.shell;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** The content of a written file. Appending costs only as much as the appended text. */
final class FileText implements Supplier<String> {

  private final StringBuilder text = new StringBuilder();
  private final WorkMeter meter;
  private long bytes;

  FileText(WorkMeter meter) {
    this.meter = meter;
  }

  void append(String more) {
    meter.add(more.length() / WorkMeter.CHARACTERS_PER_STEP);
    text.append(more);
    bytes += more.getBytes(StandardCharsets.UTF_8).length;
  }

  int length() {
    return text.length();
  }

  long bytes() {
    return bytes;
  }

  @Override
  public String get() {
    meter.add(text.length() / WorkMeter.CHARACTERS_PER_STEP);
    return text.toString();
  }

  /** The content, without counting as work of the line. */
  String unmetered() {
    return text.toString();
  }
}
