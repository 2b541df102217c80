package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Partition;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code D_partition_events.csv} and {@code D_partition_ops.csv}: one experiment in two files. */
final class PartitionFiles {

  private static final String[] SETUP = {
    "experiment", "n_nodes", "isolated", "pre_vote", "minority", "delay_ms", "dur_s"
  };

  private PartitionFiles() {}

  static Stream<Experiment> read(List<Row> events, List<Row> ops) {
    Map<Map<String, String>, RowGroup> opsBySetup = new LinkedHashMap<>();
    RowGroup.of(ops, SETUP).forEach(each -> opsBySetup.put(each.columns(), each));
    List<Experiment> experiments = new ArrayList<>();
    for (RowGroup setup : RowGroup.of(events, SETUP).toList()) {
      RowGroup own = opsBySetup.remove(setup.columns());
      experiments.add(experiment(setup, setup.rows(), own == null ? List.of() : own.rows()));
    }
    opsBySetup
        .values()
        .forEach(setup -> experiments.add(experiment(setup, List.of(), setup.rows())));
    return experiments.stream();
  }

  private static Experiment experiment(RowGroup setup, List<Row> events, List<Row> ops) {
    Row first = setup.first();
    Cluster cluster = CsvColumns.cluster(first);
    int isolated = first.integerInRange("isolated", 1, Math.max(cluster.nodes() - 1, 1));
    boolean leaderSide = first.oneOf("minority", List.of("followers", "leader")).equals("leader");
    double seconds = first.numberInRange("dur_s", 0.001, 3600);
    SeriesBuilder series = new SeriesBuilder();
    addEvents(events, series);
    addOps(ops, series);
    return new Partition(setup.recorded(series), cluster, isolated, leaderSide, seconds);
  }

  /** Stores terms relative to the starting term, which depends on earlier runs. */
  private static void addEvents(List<Row> events, SeriesBuilder series) {
    Map<String, Double> startTerms = new LinkedHashMap<>();
    for (Row row : events) {
      double term = CsvColumns.inNote(row.text("note"), "term_at_start");
      if (!Double.isNaN(term)) {
        startTerms.put(row.text("run"), term);
      }
    }
    for (Row row : events) {
      String note = row.text("note");
      String metric = row.text("metric");
      double value = row.number("value_ms");
      Double start = startTerms.get(row.text("run"));
      if (!metric.startsWith("term_")) {
        series.add(metric, CsvColumns.unitOf(note), value);
      } else if (start != null) {
        series.add(metric + "_since_start", Series.Unit.COUNT, value - start);
      }
      addNoted(note, "campaigns_in_minority", "campaigns_in_minority", series);
      addNoted(note, "prevote_rounds_in_minority", "prevote_rounds_in_minority", series);
      addNoted(note, "campaigns_in_majority", "campaigns_in_majority", series);
      addNoted(note, "campaigns", "campaigns_after_heal", series);
      addNoted(note, "leader_changed", "leader_changed_after_heal", series);
    }
  }

  private static void addNoted(String note, String key, String metric, SeriesBuilder series) {
    double value = CsvColumns.inNote(note, key);
    if (!Double.isNaN(value)) {
      series.add(metric, Series.Unit.COUNT, value);
    }
  }

  private static void addOps(List<Row> ops, SeriesBuilder series) {
    for (Row row : ops) {
      double timeout = row.numberInRange("client_timeout_s", 0.001, 3600);
      String status = CsvColumns.shortStatus(row.text("status"));
      String metric = PartitionTrial.metric(row.text("side"), row.text("op"), timeout, status);
      series.addMillis(metric, row.number("value_ms"));
    }
  }
}
