package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Failover;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** {@code A_failover.csv}: a row for each metric of each trial. */
final class FailoverFile {

  private static final List<String> MODES = List.of("crash", "stop", "isolate", "ifdown");

  private FailoverFile() {}

  static Stream<Experiment> read(List<Row> rows) {
    return RowGroup.of(rows, "experiment", "n_nodes", "net", "delay_ms", "mode")
        .map(FailoverFile::experiment);
  }

  private static Experiment experiment(RowGroup setup) {
    Row first = setup.first();
    Cluster cluster =
        CsvColumns.cluster(first).withHardware(!first.text("net").equals("veth"), false);
    String mode = first.oneOf("mode", MODES).toUpperCase(Locale.ROOT);
    SeriesBuilder series = new SeriesBuilder();
    for (Row row : setup.rows()) {
      String note = row.text("note");
      series.add(row.text("metric"), CsvColumns.unitOf(note), row.number("value_ms"));
      double campaigns = CsvColumns.inNote(note, "campaigns");
      if (row.text("metric").equals("first_campaign_log") && !Double.isNaN(campaigns)) {
        series.add("campaigns_until_leader", Series.Unit.COUNT, campaigns);
      }
    }
    return new Failover(setup.recorded(series), cluster, Failover.Mode.valueOf(mode));
  }
}
