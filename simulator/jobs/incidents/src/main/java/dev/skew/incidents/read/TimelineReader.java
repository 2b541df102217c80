package dev.skew.incidents.read;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.sheet.DecodedText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads timeline files of any supported format, and merges them. */
public final class TimelineReader {

  /** The limits for all files together. */
  public static final int MAX_BYTES = 64 << 20;

  public static final int MAX_ROWS = 500_000;

  /**
   * Defaults for information that the files omit.
   *
   * @param zone the zone of times that have none, or an ambiguous one
   * @param date the date of the first row that has none; it also gives the year and the order of
   *     day and month
   * @param now the latest allowed time of a row
   * @param isCombined whether the rows are combined with other sources, so that no zone is assumed
   */
  public record Options(
      @Nullable ZoneId zone, @Nullable LocalDate date, Instant now, boolean isCombined) {
    /** Options for files that are not combined with metrics. */
    public Options(@Nullable ZoneId zone, @Nullable LocalDate date, Instant now) {
      this(zone, date, now, /* isCombined= */ false);
    }
  }

  /**
   * The contents of the files.
   *
   * @param incidents the incidents, in order of first appearance
   * @param warnings warnings, such as about ignored content
   * @param periods the records of the files that are lists of periods
   */
  public record Result(List<Timeline> incidents, List<Problem> warnings, List<Period> periods) {}

  private TimelineReader() {}

  /**
   * Reads files, whose formats are recognized by their content.
   *
   * @throws BadFileException with the errors of all files
   */
  public static Result read(List<TimelineFile> files, Options given) throws BadFileException {
    Options options =
        new Options(
            given.zone(), given.date(), given.now(), given.isCombined() || files.size() > 1);
    List<FileRecords> all = new ArrayList<>();
    Slack slack = new Slack();
    int remaining = MAX_ROWS;
    // Slack's messages need the names of users and channels.
    for (TimelineFile file :
        files.stream()
            .sorted(Comparator.comparing(file -> !SlackExport.isNameList(file.name())))
            .toList()) {
      FileRecords records = new FileRecords(file.name(), file.channel(), remaining);
      all.add(records);
      try {
        parse(file, records, slack);
      } catch (FileRecords.LimitExceededException e) {
        throw new BadFileException(records.problems.inOrder());
      }
      remaining -= records.all.size();
    }
    all.forEach(slack::removeReplaced);
    long withRows = all.stream().filter(records -> !records.all.isEmpty()).count();
    List<TimelineMerger.Part> parts = new ArrayList<>();
    for (FileRecords records : all) {
      if (!records.all.isEmpty()) {
        new RowReader(records)
            .timelines(options)
            .forEach(each -> parts.add(new TimelineMerger.Part(each, records)));
      } else if (records.problems.count() == 0 && !(withRows > 0 && records.isSlack)) {
        records.error(
            "has no timeline rows; write lines that start with a time, such as \"2024-03-05 14:32 UTC A switch fails\", or a table with a time column");
      }
    }
    List<Problem> problems =
        all.stream().flatMap(each -> each.problems.inOrder().stream()).toList();
    if (!problems.isEmpty()) {
      throw new BadFileException(problems);
    }
    PagerDuty.checkComplete(all.stream().flatMap(each -> each.pages.stream()).toList());
    List<Timeline> incidents = new TimelineMerger(parts, withRows).merge();
    return new Result(
        incidents,
        all.stream().flatMap(each -> each.warnings.inOrder().stream()).toList(),
        all.stream()
            .filter(FileRecords::listsPeriods)
            .flatMap(each -> each.periods.stream())
            .toList());
  }

  /** Rejects files whose text exceeds the limit. Archives can expand, so call it after each one. */
  public static void checkSize(List<TimelineFile> files) throws BadFileException {
    if (files.stream().mapToLong(file -> file.text().length()).sum() > MAX_BYTES) {
      String message =
          "exceeds the size limit for timelines (%d MiB in all); export a shorter time range"
              .formatted(MAX_BYTES >> 20);
      throw DecodedText.refusal(files.get(files.size() - 1).name(), message);
    }
  }

  private static void parse(TimelineFile file, FileRecords records, Slack slack) {
    String text = file.content();
    if (file.isEncodingGuessed()) {
      records.warn(1, "is not UTF-8, and is read as Windows-1252");
    }
    boolean isJson = JsonRecords.isJson(text);
    boolean isHtml = HtmlPage.isHtml(text);
    // Lines are counted before anything is parsed.
    long lines = Pattern.compile(isJson ? "\n\\{" : "\n").matcher(text).results().count();
    if (lines > (isJson ? MAX_ROWS - 1 : MAX_ROWS)) {
      records.error(
          "exceeds the limit of %d rows; export a shorter time range".formatted(MAX_ROWS));
    } else if (isJson) {
      new JsonRecords(records, slack).read(text);
    } else if (text.isEmpty()) {
      records.error("is empty; a timeline needs rows with a time and a message");
    } else if ((isHtml || text.contains("<table")) && HtmlPage.isTooLarge(text)) {
      records.error(
          "exceeds the limit of %d tags; save only the page of the incident"
              .formatted(HtmlPage.MAX_TAGS));
    } else if (isHtml) {
      Postmortem.read(HtmlPage.split(text), records);
    } else {
      parseText(file.name(), text, records);
    }
  }

  /** Only the file name distinguishes a table without a header from a list. */
  private static void parseText(String name, String text, FileRecords records) {
    Optional<Character> separator =
        Postmortem.hasTable(text)
            ? Optional.empty()
            : CsvRecords.separator(text, !name.matches("(?i).*\\.[ct]sv"));
    separator.ifPresentOrElse(
        found -> CsvRecords.read(text, found, records),
        () -> Postmortem.read(PostmortemLine.split(text), records));
  }
}
