package dev.skew.serve.http.telemetry;

import dev.skew.kernel.TraceJson;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.log.LogRecord;
import dev.skew.serve.sandbox.ActionTexts;
import dev.skew.serve.sandbox.EventFeed;
import dev.skew.serve.sandbox.EventFeed.Batch;
import dev.skew.serve.sandbox.EventFeed.Entry;
import dev.skew.serve.sandbox.EventFeed.Position;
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
    return new String(
        JsonText.utf8(
            JsonObject.of(entry, (json, each) -> write(json, each, ActionTexts.IN_WORDS))),
        StandardCharsets.UTF_8);
  }

  /** Writes the fields of a log line or a fault. */
  static void write(JsonObject json, Entry entry, ActionTexts actions) {
    json.putSeconds("at", entry.atNanos());
    LogRecord record = entry.line();
    if (record != null) {
      json.put("timestamp", Instant.EPOCH.plusNanos(record.writtenNanos()).toString())
          .put("node", record.node())
          .put("level", record.line().level().label())
          .put("component", record.line().component())
          .put("kind", record.line().kind())
          .put("message", record.line().message())
          .putRaw("fields", record.line().fields());
      json.putIfPresent("text", actions.of(entry.atNanos(), record.line()));
    } else if (entry.fault() != null) {
      json.put("kind", entry.fault().kind())
          .put("text", entry.fault().inWords())
          .putRaw("fields", new TraceJson().fieldsOf(entry.fault()).toString());
    }
  }
}
