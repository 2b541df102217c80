package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Failover;
import dev.skew.system.etcd.fidelity.Experiment.Leases;
import dev.skew.system.etcd.fidelity.Experiment.MoveLeader;
import dev.skew.system.etcd.fidelity.Experiment.Recorded;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import dev.skew.system.etcd.fidelity.Experiment.WriterTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code F_lease.csv}, {@code G_move_leader.csv} and the writer files of {@code
 * G_timeseries_*}, whose setup is in names and notes rather than columns.
 */
final class LeaseFiles {

  /** The grant interval if a recording has too few leases to derive it. */
  private static final double DEFAULT_GRANT_INTERVAL_MILLIS = 150;

  private static final Pattern RECOVERY_TIME =
      Pattern.compile("(?:restart|heal|resume|up)_t(\\d+)");

  /** The fault occurs half a second after the scrape at time 0. */
  private static final double FAULT_AT_SECONDS = 0.5;

  private LeaseFiles() {}

  static List<Experiment> readLeases(
      CsvTable table, Map<String, CsvTable> tables, RecordingProblems problems) {
    List<Experiment> experiments = new ArrayList<>();
    CsvColumns.groups(table.rows(), "experiment", "ttl_s")
        .forEach(
            (columns, rows) -> {
              Row first = rows.get(0);
              String name = first.text("experiment");
              SeriesBuilder series = new SeriesBuilder();
              double crashAfter = 0;
              int crashes = 0;
              for (Row row : rows) {
                String note = row.text("note");
                series.add(
                    row.text("metric"), CsvColumns.unitOf(note), row.number("value_ms", problems));
                double sinceLeader = CsvColumns.inNote(note, "expiry_since_new_leader_ms");
                if (!Double.isNaN(sinceLeader)) {
                  series.add("expiry_since_new_leader", Series.Unit.MILLIS, sinceLeader);
                }
              }
              int repetitions = CsvColumns.repetitions(rows);
              List<Row> run = firstRun(rows);
              for (Row row : run) {
                double crashAt = CsvColumns.inNote(row.text("note"), "crash_at_ms");
                if (!Double.isNaN(crashAt)) {
                  crashAfter = Math.max(crashAfter, crashAt);
                  crashes++;
                }
              }
              double intervalMillis =
                  crashes > 1 ? grantIntervalMillis(run) : DEFAULT_GRANT_INTERVAL_MILLIS;
              experiments.add(
                  new Leases(
                      new Recorded(name, columns, repetitions, series.build()),
                      cluster(first, name, problems),
                      first.numberInRange("ttl_s", 1, 3600, problems),
                      run.size(),
                      intervalMillis,
                      crashAfter));
            });
    return experiments;
  }

  private static List<Row> firstRun(List<Row> rows) {
    String run = rows.get(0).text("run");
    return rows.stream().filter(row -> row.text("run").equals(run)).toList();
  }

  /**
   * Derives the interval from each lease's note of the time between its grant and the leader's
   * crash.
   */
  private static double grantIntervalMillis(List<Row> run) {
    double max = Double.NEGATIVE_INFINITY;
    double min = Double.POSITIVE_INFINITY;
    for (Row row : run) {
      double crashAt = CsvColumns.inNote(row.text("note"), "crash_at_ms");
      if (!Double.isNaN(crashAt)) {
        max = Math.max(max, crashAt);
        min = Math.min(min, crashAt);
      }
    }
    return (max - min) / (run.size() - 1);
  }

  static List<Experiment> readMoveLeader(
      CsvTable table, Map<String, CsvTable> tables, RecordingProblems problems) {
    List<Experiment> experiments = new ArrayList<>();
    CsvColumns.groups(table.rows(), "experiment")
        .forEach(
            (columns, rows) -> {
              SeriesBuilder series = new SeriesBuilder();
              for (Row row : rows) {
                series.add(
                    row.text("status").equals("200")
                        ? row.text("metric")
                        : row.text("metric") + " " + CsvColumns.shortStatus(row.text("status")),
                    Series.Unit.MILLIS,
                    row.number("value_ms", problems));
              }
              String name = rows.get(0).text("experiment");
              experiments.add(
                  new MoveLeader(
                      new Recorded(name, columns, CsvColumns.repetitions(rows), series.build()),
                      cluster(rows.get(0), name, problems)));
            });
    return experiments;
  }

  static List<Experiment> readWriter(
      CsvTable table, Map<String, CsvTable> tables, RecordingProblems problems) {
    List<Experiment> experiments = new ArrayList<>();
    CsvColumns.groups(table.rows(), "experiment")
        .forEach(
            (columns, rows) -> {
              String name = rows.get(0).text("experiment");
              SeriesBuilder series = new SeriesBuilder();
              double from = Double.POSITIVE_INFINITY;
              double to = Double.NEGATIVE_INFINITY;
              for (Row row : rows) {
                series.add(
                    "writer put " + CsvColumns.shortStatus(row.text("status")),
                    Series.Unit.MILLIS,
                    row.number("value_ms", problems));
                double at = row.number("t_rel_s", problems);
                from = Math.min(from, at);
                to = Math.max(to, at);
              }
              Matcher recovery = RECOVERY_TIME.matcher(name);
              double recoverySeconds = recovery.find() ? Double.parseDouble(recovery.group(1)) : to;
              boolean crash = name.toLowerCase(Locale.ROOT).contains("crash");
              experiments.add(
                  new WriterTimeline(
                      new Recorded(name, columns, 1, series.build()),
                      cluster(rows.get(0), name, problems),
                      crash ? Failover.Mode.CRASH : Failover.Mode.ISOLATE,
                      from - FAULT_AT_SECONDS,
                      recoverySeconds,
                      to - FAULT_AT_SECONDS));
            });
    return experiments;
  }

  /**
   * Defaults to three members at 5 ms, as in the recordings' description, unless columns or the
   * name differ.
   */
  private static Cluster cluster(Row row, String name, RecordingProblems problems) {
    int nodes =
        row.fields().containsKey("n_nodes")
            ? CsvColumns.nodes(row, problems)
            : CsvColumns.DEFAULT_NODES;
    double delay =
        row.fields().containsKey("delay_ms")
            ? CsvColumns.delayMillis(row, problems)
            : CsvColumns.delayMillisInName(name);
    return Cluster.of(nodes, delay).withPreVote(CsvColumns.preVote(row));
  }
}
