package dev.skew.rehearse.incident;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * The events of one incident.
 *
 * @param incident its name; empty if the file has none
 * @param rows in time order
 * @param prose the rest of its documents, in their order
 * @param zone that of the times in the documents that name none
 * @param isDateAssumed whether rows have the date of their document, which can be that of its
 *     publication
 */
public record Timeline(
    String incident, List<Row> rows, List<Passage> prose, ZoneId zone, boolean isDateAssumed) {

  public Timeline {
    rows = List.copyOf(rows);
    prose = List.copyOf(prose);
  }

  public Timeline(String incident, List<Row> rows, List<Passage> prose, ZoneId zone) {
    this(incident, rows, prose, zone, false);
  }

  /** A timeline whose documents use UTC. */
  public Timeline(String incident, List<Row> rows, List<Passage> prose) {
    this(incident, rows, prose, ZoneOffset.UTC);
  }

  /** A timeline without prose. */
  public Timeline(String incident, List<Row> rows) {
    this(incident, rows, List.of());
  }

  /** The ID of the entry that a drafted scenario has for the row with this index. */
  public static String entryId(int row) {
    return "row-" + (row + 1);
  }

  /** The index of the row that an {@link #entryId} names; empty for any other text. */
  public static Optional<Integer> rowOf(String id) {
    return id.matches("row-[1-9]\\d{0,8}")
        ? Optional.of(Integer.parseInt(id.substring("row-".length())) - 1)
        : Optional.empty();
  }

  /** The time of offset 0; empty if the rows have only offsets. */
  public Optional<Instant> start() {
    return rows.stream()
        .findFirst()
        .flatMap(
            row -> Optional.ofNullable(row.datetime()).map(at -> at.minusNanos(row.offsetNanos())));
  }
}
