package dev.skew.serve.cli.input;

import dev.skew.history.load.HistoryFiles;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.runs.job.MemoryLimit;
import java.nio.file.Path;
import java.util.List;

/** An OpenMetrics dump from Prometheus or from a run. */
public record OpenMetricsFile(Path file) {

  public Telemetry open() {
    TimeSeriesStore store = HistoryFiles.of(List.of(file)).read(new MemoryLimit(Long.MAX_VALUE, 0));
    return new Telemetry(store, store.oldestMillis().orElse(0), store.newestMillis().orElse(0));
  }
}
