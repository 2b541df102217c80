package dev.skew.rehearse.incident;

import dev.skew.training.review.EntryKind;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The events of one incident.
 *
 * @param incident its name; empty if the file has none
 * @param rows the rows, in time order
 * @param prose the rest of its documents, in their order
 * @param zone the time zone of the times in the documents that name none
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
    this(incident, rows, prose, zone, /* isDateAssumed= */ false);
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

  /** Whether it is the postmortem of a drill, whose rows have exact types. */
  public boolean isOfDrill() {
    return rows.stream().anyMatch(row -> row.is(EntryKind.DRILL_START));
  }

  /**
   * The text from which facts may be inferred. In the postmortem of a drill, which quotes people,
   * that is only the text of rows of the given types. All rows keep their indexes.
   */
  public Timeline evidence(EntryKind... types) {
    if (!isOfDrill()) {
      return this;
    }
    List<Row> kept =
        rows.stream()
            .map(row -> Stream.of(types).anyMatch(row::is) ? row : row.withoutText())
            .toList();
    return new Timeline(incident, kept, List.of(), zone, isDateAssumed);
  }

  /** The time of offset 0; empty if the rows have only offsets. */
  public Optional<Instant> start() {
    return rows.stream()
        .findFirst()
        .flatMap(
            row -> Optional.ofNullable(row.datetime()).map(at -> at.minusNanos(row.offsetNanos())));
  }
}
