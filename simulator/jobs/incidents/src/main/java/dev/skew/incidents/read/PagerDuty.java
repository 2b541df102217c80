package dev.skew.incidents.read;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Log entries in the format of PagerDuty's REST API ({@code GET /incidents/{id}/log_entries}). */
final class PagerDuty {

  private static final String SUFFIX = "_log_entry";

  /** A response with the entries from {@code offset} to before {@code end}. */
  record Page(FileRecords file, int line, long offset, long end, boolean hasMore) {}

  private PagerDuty() {}

  static boolean isEntry(SourceRecord record) {
    return record.text("type").replace("_reference", "").endsWith(SUFFIX);
  }

  static SourceRecord row(SourceRecord entry) {
    String type = entry.text("type");
    JsonNode channel = entry.value("channel");
    Set<String> parts = new LinkedHashSet<>();
    parts.add(entry.text("summary"));
    parts.add(entry.value("event_details").path("description").asText(""));
    parts.add(entry.text("note"));
    for (String field : List.of("summary", "subject", "description", "details")) {
      parts.add(channel.path(field).asText(""));
    }
    parts.remove("");
    return entry
        .blank()
        .put("timestamp_desc", type.substring(0, type.indexOf(SUFFIX)))
        .put(Columns.DATETIME, entry.text("created_at"))
        .put(Columns.MESSAGE, String.join(": ", parts))
        .put("actor", entry.value("agent").path("summary").asText(""))
        .put("incident", entry.value("incident").path("summary").asText(""))
        .put("source", entry.text("html_url"));
  }

  /** Warns about pages that are missing from the files. */
  static void checkComplete(List<Page> pages) {
    Set<Long> starts = pages.stream().map(Page::offset).collect(Collectors.toSet());
    Set<Long> ends = pages.stream().map(Page::end).collect(Collectors.toSet());
    for (Page page : pages) {
      if (page.hasMore() && !starts.contains(page.end())) {
        page.file.warn(
            page.line,
            "PagerDuty has more pages of log entries; fetch offset=%d and import all pages together"
                .formatted(page.end()));
      }
      if (page.offset() > 0 && !ends.contains(page.offset())) {
        page.file.warn(
            page.line,
            "PagerDuty has pages before offset=%d; fetch them and import all pages together"
                .formatted(page.offset()));
      }
    }
  }
}
