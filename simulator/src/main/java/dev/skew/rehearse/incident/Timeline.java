package dev.skew.rehearse.incident;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.rehearse.incident.RowReader.Dated;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What happened in one incident.
 *
 * @param incident its name; empty where the file has none
 * @param rows in the order of time
 */
public record Timeline(String incident, List<Row> rows) {

  private static final double NANOS = 1e9;

  public Timeline {
    rows = List.copyOf(rows);
  }

  /**
   * Everything that a file holds.
   *
   * @param incidents in the order in which the file names them
   * @param remarks what is odd and has been understood
   */
  public record Found(List<Timeline> incidents, List<Problem> remarks) {

    public Found {
      incidents = List.copyOf(incidents);
      remarks = List.copyOf(remarks);
    }
  }

  /**
   * Reads a file: JSON objects, comma-separated values, or log entries of PagerDuty.
   *
   * @param file its name, for messages
   * @param now nothing can have happened after it
   * @throws BadFileException with everything that is wrong
   */
  public static Found read(String file, String text, Instant now) throws BadFileException {
    Problems problems = new Problems(file);
    String content = (text.startsWith("\ufeff") ? text.substring(1) : text).stripTrailing();
    boolean isJson =
        content.stripLeading().startsWith("{") || content.stripLeading().startsWith("[");
    List<Fields> records =
        isJson ? JsonRecords.read(content, problems) : CsvRecords.read(content, problems);
    RowReader reader = new RowReader(now, problems);
    Map<String, List<Dated>> byIncident = new LinkedHashMap<>();
    for (Fields each : records) {
      Dated row = reader.read(PagerDuty.translated(each));
      byIncident.computeIfAbsent(row.row().incident(), name -> new ArrayList<>()).add(row);
    }
    if (records.isEmpty() && problems.count() == 0) {
      problems.add(1, 1, "", "has no rows; add rows with at least datetime and message");
    }
    problems.throwIfAny();
    Problems remarks = new Problems(file);
    List<Timeline> incidents = new ArrayList<>();
    byIncident.forEach(
        (name, rows) -> incidents.add(new Timeline(name, inOrder(rows, problems, remarks))));
    problems.throwIfAny();
    return new Found(incidents, remarks.inOrder());
  }

  private static List<Row> inOrder(List<Dated> dated, Problems problems, Problems remarks) {
    Instant began = began(dated);
    List<Row> rows =
        new ArrayList<>(dated.stream().map(each -> at(each, began, problems)).toList());
    List<Row> late = new ArrayList<>();
    for (int i = 1; i < rows.size(); i++) {
      if (rows.get(i).offsetNanos() < rows.get(i - 1).offsetNanos()) {
        late.add(rows.get(i));
      }
    }
    // Pagers list the newest first.
    boolean isReversed = late.size() > 1 && late.size() == rows.size() - 1;
    if (!isReversed) {
      late.forEach(row -> remarks.add(row.line(), 1, "", "row is out of order; sorted by time"));
    }
    rows.sort(Comparator.comparingLong(Row::offsetNanos));
    return rows;
  }

  /** The date of offset 0, or null where no row has a date. */
  private static @Nullable Instant began(List<Dated> rows) {
    Instant earliest = null;
    for (Dated each : rows) {
      Instant datetime = each.row().datetime();
      Double offset = each.offsetSeconds();
      if (datetime != null && offset != null) {
        return datetime.minusNanos(nanos(offset));
      }
      if (datetime != null && (earliest == null || datetime.isBefore(earliest))) {
        earliest = datetime;
      }
    }
    return earliest;
  }

  private static Row at(Dated dated, @Nullable Instant began, Problems problems) {
    Row row = dated.row();
    Instant datetime = row.datetime();
    long sinceBegan =
        datetime == null || began == null ? 0 : Duration.between(began, datetime).toNanos();
    Double offset = dated.offsetSeconds();
    if (offset == null) {
      return row.at(datetime, sinceBegan);
    }
    if (datetime != null && Math.abs(nanos(offset) - sinceBegan) >= NANOS) {
      problems.add(
          row.line(),
          1,
          "offset_s",
          "is %s, but datetime implies %s; correct or remove one of them"
              .formatted(Seconds.text(nanos(offset)), Seconds.text(sinceBegan)));
    }
    Instant dateOfOffset = began == null ? null : began.plusNanos(nanos(offset));
    return row.at(datetime == null ? dateOfOffset : datetime, nanos(offset));
  }

  private static long nanos(double seconds) {
    return Math.round(seconds * NANOS);
  }
}
