package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The host's load average during each block of requests, from a {@code *_blocks.csv} file. */
final class HostLoads {

  private static final String LOAD_AVERAGE = "loadavg1";
  private static final double MAX_LOAD = 10_000;

  private final List<String> setup;
  private final Map<List<String>, Double> loads = new HashMap<>();

  /** Reads a blocks file, if present, whose other columns identify a block. */
  HostLoads(RecordingFile blocks, Map<RecordingFile, List<Row>> tables) {
    setup = blocks.columns().stream().filter(each -> !each.equals(LOAD_AVERAGE)).toList();
    for (Row row : tables.getOrDefault(blocks, List.of())) {
      if (!row.text(LOAD_AVERAGE).isBlank()) {
        loads.put(keyOf(row), row.numberInRange(LOAD_AVERAGE, 0, MAX_LOAD));
      }
    }
  }

  /** The load average of a row's block, or 0 if it was not recorded. */
  double of(Row row) {
    return loads.getOrDefault(keyOf(row), 0.0);
  }

  private List<String> keyOf(Row row) {
    return setup.stream().map(row::text).toList();
  }
}
