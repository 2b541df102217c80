package dev.skew.serve.http;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.TraceJson;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.log.LogRecord;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.sandbox.EventFeed;
import dev.skew.serve.sandbox.EventFeed.Batch;
import dev.skew.serve.sandbox.EventFeed.Entry;
import dev.skew.serve.sandbox.EventFeed.Place;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/**
 * A feed as server-sent events, in pages that are written once for everybody who reads them. Those
 * who keep up all read the same newest page; whoever comes late reads through the older ones.
 */
final class EventPages {

  private static final int ENTRIES = 500;

  /** Whoever needs another one writes it again. */
  private static final int KEPT = 32;

  /**
   * What follows a place.
   *
   * @param text empty while there is nothing
   * @param isLast whether nothing will follow the page
   * @param more completes when something may follow it
   */
  record Page(Place reached, ByteString text, boolean isLast, CompletionStage<Void> more) {}

  private record Beginning(Place place, boolean withTruth) {}

  private final Map<Beginning, Page> pages = new LatestPages();

  private static final class LatestPages extends LinkedHashMap<Beginning, Page> {

    private static final long serialVersionUID = 1;

    LatestPages() {
      super(16, 0.75f, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<Beginning, Page> eldest) {
      return size() > KEPT;
    }
  }

  /**
   * Reads on.
   *
   * @param feed the same each time
   * @param withTruth whether the reader may know of faults
   */
  synchronized Page after(EventFeed feed, Place place, boolean withTruth) {
    Beginning beginning = new Beginning(place, withTruth);
    Page known = pages.get(beginning);
    if (known != null) {
      return known;
    }
    Batch batch = feed.after(place, withTruth, ENTRIES);
    Page page = new Page(batch.reached(), text(batch), batch.isLast(), batch.more());
    if (!batch.entries().isEmpty()) {
      pages.put(beginning, page);
    }
    return page;
  }

  private static ByteString text(Batch batch) {
    StringBuilder text = new StringBuilder();
    if (!batch.isWhole() && !batch.entries().isEmpty()) {
      text.append("event: gap\ndata: {\"detail\":\"older events were dropped\"}\n\n");
    }
    for (Entry entry : batch.entries()) {
      text.append("id: ").append(entry.place()).append('\n');
      text.append("event: ").append(entry.line() == null ? "fault" : "log").append('\n');
      text.append("data: ").append(json(entry)).append("\n\n");
    }
    return ByteString.fromString(text.toString());
  }

  private static String json(Entry entry) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    JsonText.object(out, json -> write(json, entry));
    return out.toString(StandardCharsets.UTF_8);
  }

  /** Writes the fields of a line, or of a fault. */
  static void write(JsonGenerator json, Entry entry) throws IOException {
    json.writeNumberField("at", JsonNumbers.seconds(entry.atNanos()));
    LogRecord record = entry.line();
    if (record != null) {
      json.writeStringField("timestamp", Instant.EPOCH.plusNanos(record.writtenNanos()).toString());
      json.writeStringField("node", record.node());
      json.writeStringField("level", record.line().level().label());
      json.writeStringField("component", record.line().component());
      json.writeStringField("kind", record.line().kind());
      json.writeStringField("message", record.line().message());
      json.writeFieldName("fields");
      json.writeRawValue(record.line().fields());
    } else if (entry.fault() != null) {
      json.writeStringField("kind", entry.fault().kind());
      json.writeFieldName("fields");
      json.writeRawValue(new TraceJson().fieldsOf(entry.fault()).toString());
    }
  }
}
