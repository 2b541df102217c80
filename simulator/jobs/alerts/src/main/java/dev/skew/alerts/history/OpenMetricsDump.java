package dev.skew.alerts.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.alerts.backtest.MemoryLimit;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.OpenMetricsReader;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** OpenMetrics text with timestamps. */
public final class OpenMetricsDump implements HistorySource {

  private interface Contents {
    InputStream open() throws IOException;
  }

  private final String name;
  private final Contents contents;
  private final boolean isGzipped;
  private final Function<IOException, String> explain;

  private OpenMetricsDump(
      String name, Contents contents, boolean isGzipped, Function<IOException, String> explain) {
    this.name = name;
    this.contents = contents;
    this.isGzipped = isGzipped;
    this.explain = explain;
  }

  /** A file, which is gzipped if its name ends with {@code .gz}. */
  public static OpenMetricsDump ofFile(Path file) {
    String name = file.toString();
    return new OpenMetricsDump(
        name,
        () -> Files.newInputStream(file),
        name.endsWith(".gz"),
        e -> InputFiles.reason(file, e));
  }

  /** An upload, whose name is only displayed. */
  public static OpenMetricsDump ofText(String name, String text) {
    return new OpenMetricsDump(
        name, () -> new ByteArrayInputStream(text.getBytes(UTF_8)), false, IOException::toString);
  }

  String name() {
    return name;
  }

  /** Reads all samples, and stops as soon as they exceed the limit. */
  public TimeSeriesStore read(MemoryLimit memory) {
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    try (InputStream bytes = contents.open();
        BufferedReader text =
            new Lines(
                isGzipped ? new GZIPInputStream(bytes) : bytes,
                () -> memory.require(store.estimatedBytes(), name))) {
      OpenMetricsReader.read(name, text, store);
      return store;
    } catch (OpenMetricsException e) {
      throw new BadInputException(e.problems());
    } catch (CharacterCodingException e) {
      throw new BadInputException(name + ": not UTF-8 text");
    } catch (IOException e) {
      throw new BadInputException(name + ": " + explain.apply(e));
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
