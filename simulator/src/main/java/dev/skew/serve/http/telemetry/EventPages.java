package dev.skew.serve.http.telemetry;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.TraceJson;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.log.LogRecord;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.sandbox.EventFeed;
import dev.skew.serve.sandbox.EventFeed.Batch;
import dev.skew.serve.sandbox.EventFeed.Entry;
import dev.skew.serve.sandbox.EventFeed.Position;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/** Renders a feed as pages of server-sent events, which are cached and shared by all clients. */
final class EventPages {

  private static final int ENTRIES_PER_PAGE = 500;

  /** Evicted pages are rendered again on demand. */
  private static final int MAX_CACHED_PAGES = 32;

  /**
   * The events after a position.
   *
   * @param text empty if there are none yet
   * @param isLast whether the feed ends with this page
   * @param more completes when further events may be available
   */
  record Page(Position reached, ByteString text, boolean isLast, CompletionStage<Void> more) {}

  private record PageKey(Position position, boolean includesFaults) {}

  private final Map<PageKey, Page> pages = new LruCache();

  private static final class LruCache extends LinkedHashMap<PageKey, Page> {

    private static final long serialVersionUID = 1;

    LruCache() {
      super(16, 0.75f, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<PageKey, Page> eldest) {
      return size() > MAX_CACHED_PAGES;
    }
  }

  /**
   * Returns the page after a position.
   *
   * @param feed must be the same in every call
   * @param includesFaults whether the client may see faults
   */
  synchronized Page after(EventFeed feed, Position position, boolean includesFaults) {
    PageKey key = new PageKey(position, includesFaults);
    Page cached = pages.get(key);
    if (cached != null) {
      return cached;
    }
    Batch batch = feed.after(position, includesFaults, ENTRIES_PER_PAGE);
    Page page = new Page(batch.reached(), text(batch), batch.isLast(), batch.more());
    if (!batch.entries().isEmpty()) {
      pages.put(key, page);
    }
    return page;
  }

  private static ByteString text(Batch batch) {
    StringBuilder text = new StringBuilder();
    if (!batch.isContiguous() && !batch.entries().isEmpty()) {
      text.append("event: gap\ndata: {\"detail\":\"older events were dropped\"}\n\n");
    }
    for (Entry entry : batch.entries()) {
      text.append("id: ").append(entry.position()).append('\n');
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

  /** Writes the fields of a log line or a fault. */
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
