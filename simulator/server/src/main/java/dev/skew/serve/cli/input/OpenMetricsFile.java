package dev.skew.serve.cli.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.alerts.backtest.MemoryLimit;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.OpenMetricsReader;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** An OpenMetrics dump from Prometheus or from a run. */
public record OpenMetricsFile(Path file) {

  public Telemetry open() {
    TimeSeriesStore store = read(new MemoryLimit(Long.MAX_VALUE, 0));
    return new Telemetry(store, store.oldestMillis().orElse(0), store.newestMillis().orElse(0));
  }

  /** Reads the file, which may be gzipped, and stops as soon as it exceeds the limit. */
  public TimeSeriesStore read(MemoryLimit memory) {
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    String name = file.toString();
    try (InputStream bytes = Files.newInputStream(file);
        BufferedReader text =
            new Lines(
                name.endsWith(".gz") ? new GZIPInputStream(bytes) : bytes,
                () -> memory.require(store.estimatedBytes(), name))) {
      OpenMetricsReader.read(name, text, store);
      return store;
    } catch (OpenMetricsException e) {
      throw new BadInputException(e.problems());
    } catch (CharacterCodingException e) {
      throw new BadInputException(file + ": not UTF-8 text");
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  /** Runs a check before each line, and drops a byte order mark. */
  private static final class Lines extends BufferedReader {
    private final Runnable check;

    Lines(InputStream bytes, Runnable check) {
      super(new InputStreamReader(bytes, UTF_8.newDecoder()));
      this.check = check;
    }

    @Override
    public @Nullable String readLine() throws IOException {
      check.run();
      String line = super.readLine();
      return line != null && line.startsWith("\uFEFF") ? line.substring(1) : line;
    }
  }
}
