package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Helpers for the file readers: range checks, and values embedded in names and notes. */
final class CsvColumns {

  private static final int MAX_NODES = 99;
  private static final double MAX_DELAY_MILLIS = 10_000;

  private static final Pattern DELAY_IN_NAME =
      Pattern.compile("(?:^|_)(\\d+(?:\\.\\d+)?)ms(?:_|$)");

  private static final double DEFAULT_DELAY_MILLIS = 5;

  private static final int DEFAULT_NODES = 3;

  private CsvColumns() {}

  static Cluster cluster(Row row) {
    return Cluster.of(nodes(row), delayMillis(row)).withPreVote(preVote(row));
  }

  static int nodes(Row row) {
    return row.integerInRange("n_nodes", 1, MAX_NODES);
  }

  private static double delayMillis(Row row) {
    return row.numberInRange("delay_ms", 0, MAX_DELAY_MILLIS);
  }

  /** Defaults to the cluster of the recordings' description, unless columns or the name differ. */
  static Cluster clusterOrDefault(Row row) {
    Matcher inName = DELAY_IN_NAME.matcher(row.text("experiment"));
    double named = inName.find() ? Double.parseDouble(inName.group(1)) : DEFAULT_DELAY_MILLIS;
    int nodes = row.fields().containsKey("n_nodes") ? nodes(row) : DEFAULT_NODES;
    double delay = row.fields().containsKey("delay_ms") ? delayMillis(row) : named;
    return Cluster.of(nodes, delay).withPreVote(preVote(row));
  }

  /**
   * Reads the {@code pre_vote} column ({@code 1} or {@code true}) or, if it is absent, infers it
   * from the experiment name.
   */
  private static boolean preVote(Row row) {
    String value = row.fields().get("pre_vote");
    if (value != null) {
      return value.equals("1") || value.equalsIgnoreCase("true");
    }
    String name = row.fields().getOrDefault("experiment", "").toLowerCase(Locale.ROOT);
    return name.contains("prevote") || name.contains("pre_vote");
  }

  /** The number after {@code key=} in a semicolon-separated note, or NaN. */
  static double inNote(String note, String key) {
    for (String item : note.split(";", -1)) {
      String trimmed = item.strip();
      if (trimmed.startsWith(key + "=")) {
        try {
          return Double.parseDouble(trimmed.substring(key.length() + 1));
        } catch (NumberFormatException e) {
          return Double.NaN;
        }
      }
    }
    return Double.NaN;
  }

  static Series.Unit unitOf(String note) {
    return note.contains("count_not_ms") ? Series.Unit.COUNT : Series.Unit.MILLIS;
  }

  /** Reduces a status with a JSON body to its code and error. */
  static String shortStatus(String status) {
    int error = status.indexOf("\"error\":\"");
    if (error < 0) {
      int errno = status.indexOf(" [Errno");
      return (errno < 0 ? status : status.substring(0, errno)).strip();
    }
    int from = error + "\"error\":\"".length();
    int to = status.indexOf('"', from);
    int brace = status.indexOf('{');
    String code = status.substring(0, Math.max(brace, 0)).strip();
    return (code + " " + status.substring(from, to < 0 ? status.length() : to)).strip();
  }
}
