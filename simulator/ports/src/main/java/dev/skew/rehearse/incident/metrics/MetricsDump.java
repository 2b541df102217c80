package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SampleCollector;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.rehearse.incident.sheet.SheetSeries;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the metrics of an incident from {@link MetricsFiles}. */
public final class MetricsDump {
  /** Bounds the time and memory that a small compressed file can take. */
  private static final long MAX_CHARS = 4L << 30;

  private final MetricsFiles files;
  private final List<String> names = new ArrayList<>();
  private final LongConsumer memoryCheck;
  private final List<String> notes = new ArrayList<>();

  private @Nullable ZoneId zone;
  private @Nullable LocalDate date;
  private long maxChars = MAX_CHARS;

  /**
   * Creates a reader that merges several files.
   *
   * @param memoryCheck receives the estimated heap usage, and throws if it is too high
   */
  public MetricsDump(LongConsumer memoryCheck) {
    this.memoryCheck = memoryCheck;
    this.files = new MetricsFiles(this::readSheet, (used, chunks) -> memoryCheck.accept(used));
  }

  /** Sets the zone and the date of the times in CSV files that lack them. */
  public MetricsDump assuming(@Nullable ZoneId localZone, @Nullable LocalDate localDate) {
    zone = localZone;
    date = localDate;
    return this;
  }

  /** Reads one upload. */
  public static RecordedMetrics read(String name, byte[] content) {
    return read(Map.of(name, content), null, null);
  }

  /** Reads uploads, by their names. */
  public static RecordedMetrics read(
      Map<String, byte[]> files, @Nullable ZoneId zone, @Nullable LocalDate date) {
    MetricsDump dump = new MetricsDump(used -> {}).assuming(zone, date);
    dump.maxChars = MetricsFiles.MAX_UPLOAD_CHARS / Math.max(1, files.size());
    for (var file : files.entrySet()) {
      try {
        dump.add(file.getKey(), new ByteArrayInputStream(file.getValue()));
      } catch (IOException e) {
        throw new MetricsException(
            file.getKey() + ": the compressed data is damaged or incomplete");
      }
    }
    return dump.metrics();
  }

  /** Reads a file, and does not close it. Files may overlap and come in any order. */
  public void add(String name, InputStream content) throws IOException {
    files.add(name, content, maxChars);
    names.add(name);
  }

  private void readSheet(MetricsFiles.Content file, SampleCollector target)
      throws IOException, BadFileException {
    byte[] sheet = file.allBytes(MetricsSheet.MAX_BYTES);
    // The cells take far more memory than their text.
    memoryCheck.accept(target.estimatedBytes() + 10L * sheet.length);
    TimeSeriesStore part = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    notes.addAll(MetricsSheet.read(file.name(), sheet, zone, date, part));
    target.addAll(part);
  }

  /** The samples of all files that the analysis can use. */
  public RecordedMetrics metrics() {
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    Map<String, Boolean> isRead = new HashMap<>(); // never iterated
    for (Series each :
        files.samples().toStore().select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)) {
      if (isRead.computeIfAbsent(each.labels().metric(), MetricNames::isRead)) {
        Curve curve = Curve.of(each, Long.MIN_VALUE, Long.MAX_VALUE);
        for (int i = 0; i < curve.size(); i++) {
          store.offer(each.labels(), curve.time(i), curve.value(i));
        }
      }
    }
    Set<String> disputed = new TreeSet<>();
    for (Labels labels : files.samples().disputed()) {
      if (MetricNames.isRead(labels.metric())) {
        boolean isSheet = labels.metric().equals(SheetSeries.METRIC);
        disputed.add(labels.get(isSheet ? SheetSeries.SERVICE : Labels.NAME));
      }
    }
    RecordedMetrics all =
        RecordedMetrics.of(String.join(", ", names), store)
            .plusNotes(notes)
            .withPartial(files.partial());
    return disputed.isEmpty()
        ? all
        : all.plusNotes(
            List.of(
                "The files have different values for the same series and time of %s, and the first file's are used. If these are different series, give them different names or labels."
                    .formatted(MetricsSheet.listed(disputed))));
  }
}
