package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import dev.skew.system.etcd.fidelity.Experiment.Recorded;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rows with equal values in some columns, such as those of one experiment's setup. */
record RowGroup(Map<String, String> columns, List<Row> rows) {

  /** The groups in the order of their first appearance. */
  static Stream<RowGroup> of(List<Row> rows, String... columns) {
    Map<Map<String, String>, List<Row>> groups = new LinkedHashMap<>();
    for (Row row : rows) {
      Map<String, String> key = new LinkedHashMap<>();
      for (String column : columns) {
        key.put(column, row.text(column));
      }
      groups.computeIfAbsent(key, k -> new ArrayList<>()).add(row);
    }
    return groups.entrySet().stream().map(each -> new RowGroup(each.getKey(), each.getValue()));
  }

  Row first() {
    return rows.get(0);
  }

  String name() {
    return first().text("experiment");
  }

  /** The recording of an experiment that has a name and numbered runs. */
  Recorded recorded(SeriesBuilder series) {
    int runs = (int) of(rows, "run").count();
    return new Recorded(name(), columns, runs, series.build());
  }
}
