package dev.skew.setup.source;

import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.PageReader;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.metrics.PageSummary;
import dev.skew.setup.read.InputKind;
import dev.skew.setup.read.Inputs;
import java.io.BufferedReader;
import java.io.IOException;

/**
 * Summarizes saved metrics pages and dumps as they are read, since they can be too large to keep.
 */
record MetricsFiles(Inputs inputs, Measurements measurements) {

  private static final int PEEK_CHARACTERS = 1 << 16;

  /** Whether a text has metrics. Does not advance the reader. */
  static boolean hasMetrics(BufferedReader text) throws IOException {
    return PageReader.isPage(Decoding.peek(text, PEEK_CHARACTERS));
  }

  void add(String name, BufferedReader text) throws IOException, UnreadableFileException {
    PageSummary summary = PageSummary.ofFile(measurements, name);
    try {
      PageReader.read(name, text, summary);
    } catch (OpenMetricsException e) {
      throw new UnreadableFileException(e.problems().get(0), e);
    }
    summary.finish();
    inputs.count(InputKind.METRICS_FILE);
  }
}
