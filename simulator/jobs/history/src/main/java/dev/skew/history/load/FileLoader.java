package dev.skew.history.load;

import dev.skew.history.backtest.ReadPlan;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Listing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SampleCollector;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.metrics.MetricsException;
import dev.skew.rehearse.incident.metrics.MetricsFiles;
import dev.skew.rehearse.incident.sheet.SeriesSheet;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.job.MemoryLimit;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.zip.ZipException;

/** Reads history files once, with progress and within a memory limit. */
final class FileLoader {
  private static final long PROGRESS_BYTES = 1 << 20;
  private static final int MAX_LISTED = 3;

  private final HistoryFiles source;
  private final ZoneId zone;
  private final MemoryLimit memory;
  private final Consumer<String> progress;
  private final MetricsFiles files = new MetricsFiles(this::readTable, this::check);
  private final List<String> withLocalTimes = new ArrayList<>();
  private final Set<String> bareNames = new TreeSet<>();

  /** 0 if the size of a file is unknown. */
  private final long totalBytes;

  private long readBytes;
  private long reportedBytes;

  FileLoader(HistoryFiles source, ZoneId zone, MemoryLimit memory, Consumer<String> progress) {
    this.source = source;
    this.zone = zone;
    this.memory = memory;
    this.progress = progress;
    LongSummaryStatistics sizes =
        source.inputs().stream().mapToLong(HistoryFiles.Input::bytes).summaryStatistics();
    this.totalBytes = sizes.getMin() == 0 ? 0 : sizes.getSum();
  }

  TimeSeriesStore load() {
    for (HistoryFiles.Input input : source.inputs()) {
      progress.accept("reading " + input.name());
      try (InputStream bytes = new CountingStream(input.open())) {
        files.add(input.name(), bytes, input.maxChars());
      } catch (MetricsException e) {
        throw new BadInputException(String.valueOf(e.getMessage()).lines().toList());
      } catch (ZipException | EOFException e) {
        throw new BadInputException(
            input.name() + ": the compressed data is damaged or incomplete; export it again");
      } catch (IOException e) {
        throw new BadInputException(input.name() + ": " + input.explain(e));
      }
    }
    return files.samples().toStore();
  }

  List<Labels> histograms() {
    return files.histograms();
  }

  /** Whether a saved response was partial. */
  boolean isPartial() {
    return !files.partial().isEmpty();
  }

  /** What may have been read otherwise than the user expects. */
  List<String> warnings(HistoryRequest request, List<ReadPlan.Read> reads) {
    List<String> warnings = new ArrayList<>();
    if (request.zone().isEmpty() && !withLocalTimes.isEmpty()) {
      warnings.add(
          "%s: times without a zone are read as UTC; if the dashboard had another zone, give it with %s"
              .formatted(Listing.of(withLocalTimes, MAX_LISTED), request.style().name("zone")));
    }
    List<String> unread = bareNames.stream().filter(name -> !isRead(name, reads)).toList();
    if (!unread.isEmpty()) {
      warnings.add(
          "no rule reads the columns %s, which may be legends instead of series; %s"
              .formatted(Listing.of(unread, MAX_LISTED), SeriesSheet.LEGEND_REMEDY));
    }
    if (!files.samples().disputed().isEmpty()) {
      warnings.add(
          "%s: several values for the same time, of which the first is used; if these are different series, give them different labels"
              .formatted(Listing.of(files.samples().disputed(), MAX_LISTED)));
    }
    if (!histograms().isEmpty()) {
      warnings.add(
          source.name()
              + ": native histograms are not supported, so no rule that reads one is tested");
    }
    if (isPartial()) {
      warnings.add(
          "%s: a response is partial, so no rule counts as tested; repeat the query. The server warned: %s"
              .formatted(source.name(), Listing.of(files.partial(), MAX_LISTED)));
    }
    return warnings;
  }

  private static boolean isRead(String metric, List<ReadPlan.Read> reads) {
    Labels series = Labels.of(Labels.NAME, metric);
    return metric.equals("up") || reads.stream().anyMatch(read -> read.selects(series));
  }

  private void readTable(MetricsFiles.Content file, SampleCollector target)
      throws IOException, BadFileException {
    SeriesSheet sheet = new SeriesSheet(file.name(), zone, target);
    sheet.read(file.lines());
    bareNames.addAll(sheet.bareNames());
    if (sheet.hasLocalTimes()) {
      withLocalTimes.add(file.name());
    }
  }

  private void check(long usedBytes, long chunkBytes) {
    double share = totalBytes == 0 ? 1 : Math.min(1, (double) readBytes / totalBytes);
    new MemoryForecast(memory, usedBytes, chunkBytes, share)
        .require(
            source.name(),
            fitting ->
                "export at most %d %% of the range or of the series"
                    .formatted(Math.max(1, (int) (100 * fitting))));
    if (readBytes - reportedBytes >= PROGRESS_BYTES) {
      reportedBytes = readBytes;
      String done = totalBytes == 0 ? (readBytes >> 20) + " MiB" : (int) (100 * share) + " %";
      progress.accept("reading history, " + done + ": " + source.name());
    }
  }

  private final class CountingStream extends FilterInputStream {
    CountingStream(InputStream bytes) {
      super(bytes);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      readBytes += Math.max(0, count);
      return count;
    }

    /** A pipe cannot tell, and after 0, gzip would not look for a further member. */
    @Override
    public int available() {
      return 1;
    }
  }
}
