package dev.skew.rehearse.incident.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.OpenMetricsReader;
import dev.skew.observe.exposition.PartialResponse;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.rehearse.incident.sheet.SheetSeries;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Reads OpenMetrics text, JSON of the Prometheus query API or CSV. Each may be gzipped. */
public final class MetricsDump {
  /** Bounds the time and memory that a small compressed file can take. */
  private static final long MAX_CHARS = 4L << 30;

  private static final long MAX_UPLOAD_CHARS = 256L << 20;
  private static final int MAX_LINE_CHARS = 1 << 20;
  private static final int GZIP_MAGIC = 0x1f;

  private final TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
  private final List<Series> parts = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final LongConsumer memoryCheck;
  private final List<String> notes = new ArrayList<>();
  private final List<String> partial = new ArrayList<>();
  private @Nullable ZoneId zone;
  private @Nullable LocalDate date;
  private long maxChars = MAX_CHARS;
  private long bytes;

  /**
   * Creates a reader that merges several files.
   *
   * @param memoryCheck receives the estimated heap usage, and throws if it is too high
   */
  public MetricsDump(LongConsumer memoryCheck) {
    this.memoryCheck = memoryCheck;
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
    dump.maxChars = MAX_UPLOAD_CHARS / Math.max(1, files.size());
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
    BufferedInputStream raw = new BufferedInputStream(content);
    raw.mark(1);
    boolean isCompressed = raw.read() == GZIP_MAGIC;
    raw.reset();
    TimeSeriesStore part = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    InputStream plain = isCompressed ? new BufferedInputStream(new GZIPInputStream(raw)) : raw;
    try {
      if (isSheet(name, plain)) {
        byte[] sheet = plain.readNBytes((int) Math.min(maxChars, MetricsSheet.MAX_BYTES) + 1);
        if (sheet.length > Math.min(maxChars, MetricsSheet.MAX_BYTES)) {
          throw tooLarge(name, sheet.length);
        }
        // The cells take far more memory than their text.
        memoryCheck.accept(bytes + 10L * sheet.length);
        notes.addAll(MetricsSheet.read(name, sheet, zone, date, part));
      } else {
        readDump(name, plain, part);
      }
    } catch (BadFileException e) {
      throw new MetricsException(String.valueOf(e.getMessage()));
    } catch (OpenMetricsException e) {
      throw new MetricsException(String.join("\n", e.problems()));
    } catch (JsonProcessingException e) {
      int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
      throw new MetricsException(name + ":" + line + ": invalid or incomplete JSON");
    } catch (CharacterCodingException e) {
      throw new MetricsException(name + ": not UTF-8 text; expected OpenMetrics or JSON");
    }
    names.add(name);
    bytes += part.estimatedBytes();
    parts.addAll(part.select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE));
  }

  private static boolean isSheet(String name, InputStream content) throws IOException {
    content.mark(MetricsSheet.HEAD_BYTES);
    byte[] head = content.readNBytes(MetricsSheet.HEAD_BYTES);
    content.reset();
    return name.matches("(?is).*\\.([ct]sv|xlsx?)(\\.gz)?") || MetricsSheet.isTable(head);
  }

  private void readDump(String name, InputStream content, TimeSeriesStore part)
      throws IOException, OpenMetricsException {
    LimitedReader limited = new LimitedReader(name, content, part);
    BufferedReader text = new BufferedReader(limited);
    if (skipToContent(text) == '{') {
      limited.isLineOriented = false;
      readJson(name, text, part);
    } else {
      OpenMetricsReader.read(name, text, part);
    }
  }

  private static MetricsException tooLarge(String name, long limit) {
    return new MetricsException(
        name + ": exceeds " + (limit >> 20) + " MiB; export a shorter range");
  }

  /** The samples of all files that the analysis can use. */
  public RecordedMetrics metrics() {
    Map<Labels, List<Curve>> byLabels = new TreeMap<>();
    Map<String, Boolean> isRead = new HashMap<>(); // never iterated
    for (Series each : parts) {
      if (isRead.computeIfAbsent(each.labels().metric(), MetricNames::isRead)) {
        byLabels
            .computeIfAbsent(each.labels(), labels -> new ArrayList<>())
            .add(Curve.of(each, Long.MIN_VALUE, Long.MAX_VALUE));
      }
    }
    Set<String> disputed = new TreeSet<>();
    for (var each : byLabels.entrySet()) {
      Labels labels = each.getKey();
      Curve first = Curve.merge(each.getValue(), (one, other) -> one);
      if (each.getValue().stream()
          .skip(1)
          .anyMatch(one -> one.with(first, (a, b) -> Math.abs(a - b)).sum() > 0)) {
        boolean isSheet = labels.metric().equals(SheetSeries.METRIC);
        disputed.add(labels.get(isSheet ? SheetSeries.SERVICE : Labels.NAME));
      }
      for (int i = 0; i < first.size(); i++) {
        store.offer(labels, first.time(i), first.value(i));
      }
    }
    RecordedMetrics all =
        RecordedMetrics.of(String.join(", ", names), store).plusNotes(notes).withPartial(partial);
    return disputed.isEmpty()
        ? all
        : all.plusNotes(
            List.of(
                "The files have different values for the same series and time of %s, and the first file's are used. If these are different series, give them different names or labels."
                    .formatted(MetricsSheet.listed(disputed))));
  }

  /** Skips a byte order mark, and returns the first character that is not white space. */
  private static int skipToContent(BufferedReader text) throws IOException {
    text.mark(1);
    if (text.read() != 0xfeff) {
      text.reset();
    }
    text.mark(1024);
    int next = text.read();
    for (int i = 1; i < 1000 && Character.isWhitespace(next); i++) {
      next = text.read();
    }
    text.reset();
    return next;
  }

  /** Reads any number of responses, one series at a time. */
  private void readJson(String name, Reader text, TimeSeriesStore target) throws IOException {
    JsonParser json = JsonText.mapper().createParser(text);
    int count = 0;
    for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
      if (token == JsonToken.VALUE_STRING && "error".equals(json.currentName())) {
        throw new MetricsException(
            name + ": an error response of Prometheus; repeat the query: " + json.getText());
      }
      if (token == JsonToken.FIELD_NAME && partial.isEmpty()) {
        notePartial(json);
      }
      if (token == JsonToken.START_ARRAY && "result".equals(json.currentName())) {
        while (json.nextToken() == JsonToken.START_OBJECT) {
          String location = name + ":" + json.currentLocation().getLineNr();
          readSeries(location, JsonText.mapper().readTree(json), target);
          count++;
        }
      }
    }
    if (count == 0) {
      throw new MetricsException(
          name + ": no series; expected a response of /api/v1/query_range or /api/v1/query");
    }
  }

  /** Reads the value of the current field if it can mark a response as partial. */
  private void notePartial(JsonParser json) throws IOException {
    String field = json.currentName();
    if (field.equals(PartialResponse.WARNINGS) || field.equals(PartialResponse.IS_PARTIAL)) {
      json.nextToken();
      ObjectNode response = JsonText.mapper().createObjectNode();
      response.set(field, JsonText.mapper().readTree(json));
      partial.addAll(PartialResponse.reasons(response));
    }
  }

  private static void readSeries(String location, JsonNode series, TimeSeriesStore target) {
    Labels labels = QueryJson.labels(series.path("metric"));
    if (!labels.has(Labels.NAME)) {
      throw new MetricsException(
          location + ": a series has no metric name; query raw metrics, without rate() or sum()");
    }
    if (series.has("value")) {
      throw new MetricsException(
          location + ": an instant vector has no history; use query_range or a range selector");
    }
    for (JsonNode point : series.path("values")) {
      String value = point.path(1).asText();
      try {
        target.offer(
            labels,
            Math.round(Double.parseDouble(point.path(0).asText()) * 1000),
            Double.parseDouble(value.endsWith("Inf") ? value + "inity" : value));
      } catch (NumberFormatException e) {
        throw new MetricsException(
            location + ": expected [seconds, \"value\"] as a sample of " + labels.metric());
      }
    }
  }

  /** Decodes UTF-8 and enforces the limits. */
  private final class LimitedReader extends InputStreamReader {
    private final String name;
    private final TimeSeriesStore part;
    private boolean isLineOriented = true;
    private long total;
    private long line;

    LimitedReader(String name, InputStream content, TimeSeriesStore part) {
      super(content, UTF_8.newDecoder());
      this.name = name;
      this.part = part;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      for (int i = 0; i < count; i++) {
        line = buffer[offset + i] == '\n' ? 0 : line + 1;
      }
      total += count;
      if (isLineOriented && line > MAX_LINE_CHARS) {
        throw new MetricsException(name + ": a line exceeds 1 MiB; expected OpenMetrics or JSON");
      }
      if (total > maxChars) {
        throw tooLarge(name, maxChars);
      }
      memoryCheck.accept(bytes + part.estimatedBytes());
      return count;
    }
  }
}
