package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import dev.skew.system.etcd.fidelity.Experiment.Failover;
import dev.skew.system.etcd.fidelity.Experiment.Leases;
import dev.skew.system.etcd.fidelity.Experiment.MoveLeader;
import dev.skew.system.etcd.fidelity.Experiment.Recorded;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import dev.skew.system.etcd.fidelity.Experiment.WriterTimeline;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

  static Stream<Experiment> readLeases(List<Row> rows) {
    return RowGroup.of(rows, "experiment", "ttl_s").map(LeaseFiles::leases);
  }

  static Stream<Experiment> readMoveLeader(List<Row> rows) {
    return RowGroup.of(rows, "experiment").map(LeaseFiles::moveLeader);
  }

  static Stream<Experiment> readWriter(List<Row> rows) {
    return RowGroup.of(rows, "experiment").map(LeaseFiles::writer);
  }

  private static Experiment leases(RowGroup setup) {
    SeriesBuilder series = new SeriesBuilder();
    for (Row row : setup.rows()) {
      String note = row.text("note");
      series.add(row.text("metric"), CsvColumns.unitOf(note), row.number("value_ms"));
      double sinceLeader = CsvColumns.inNote(note, "expiry_since_new_leader_ms");
      if (!Double.isNaN(sinceLeader)) {
        series.addMillis("expiry_since_new_leader", sinceLeader);
      }
    }
    List<Row> run = RowGroup.of(setup.rows(), "run").findFirst().orElseThrow().rows();
    // Each lease notes the time from its grant to the crash, which reveals the grant interval.
    DoubleSummaryStatistics crashAt =
        run.stream()
            .mapToDouble(row -> CsvColumns.inNote(row.text("note"), "crash_at_ms"))
            .filter(millis -> !Double.isNaN(millis))
            .summaryStatistics();
    return new Leases(
        setup.recorded(series),
        CsvColumns.clusterOrDefault(setup.first()),
        setup.first().numberInRange("ttl_s", 1, 3600),
        run.size(),
        crashAt.getCount() > 1
            ? (crashAt.getMax() - crashAt.getMin()) / (run.size() - 1)
            : DEFAULT_GRANT_INTERVAL_MILLIS,
        Math.max(0, crashAt.getMax()));
  }

  private static Experiment moveLeader(RowGroup setup) {
    SeriesBuilder series = new SeriesBuilder();
    for (Row row : setup.rows()) {
      String status = row.text("status");
      String failure = status.equals("200") ? "" : " " + CsvColumns.shortStatus(status);
      series.addMillis(row.text("metric") + failure, row.number("value_ms"));
    }
    return new MoveLeader(setup.recorded(series), CsvColumns.clusterOrDefault(setup.first()));
  }

  private static Experiment writer(RowGroup setup) {
    SeriesBuilder series = new SeriesBuilder();
    DoubleSummaryStatistics times = new DoubleSummaryStatistics();
    for (Row row : setup.rows()) {
      series.addMillis(
          "writer put " + CsvColumns.shortStatus(row.text("status")), row.number("value_ms"));
      times.accept(row.number("t_rel_s"));
    }
    Matcher recovery = RECOVERY_TIME.matcher(setup.name());
    boolean crash = setup.name().toLowerCase(Locale.ROOT).contains("crash");
    return new WriterTimeline(
        new Recorded(setup.name(), setup.columns(), 1, series.build()),
        CsvColumns.clusterOrDefault(setup.first()),
        crash ? Failover.Mode.CRASH : Failover.Mode.ISOLATE,
        times.getMin() - FAULT_AT_SECONDS,
        recovery.find() ? Double.parseDouble(recovery.group(1)) : times.getMax(),
        times.getMax() - FAULT_AT_SECONDS);
  }
}
