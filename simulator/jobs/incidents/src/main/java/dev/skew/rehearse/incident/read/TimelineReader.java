package dev.skew.rehearse.incident.read;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.read.RowReader.UnresolvedRow;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
      this(zone, date, now, false);
    }
  }

  /**
   * The contents of the files.
   *
   * @param incidents in order of first appearance
   * @param warnings warnings, such as about ignored content
   */
  public record Result(List<Timeline> incidents, List<Problem> warnings) {}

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
    List<PagerDuty.Page> pages = new ArrayList<>();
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
        parse(file, records, pages, slack);
      } catch (FileRecords.LimitExceededException e) {
        throw new BadFileException(records.problems().inOrder());
      }
      remaining -= records.all().size();
    }
    all.forEach(slack::removeReplaced);
    boolean hasRows = all.stream().anyMatch(records -> !records.all().isEmpty());
    TimelineMerger merger = new TimelineMerger();
    for (FileRecords records : all) {
      boolean isSlack =
          slack.isSource(records)
              || !records.channel().isEmpty()
              || SlackExport.isNameList(records.file());
      if (!records.all().isEmpty()) {
        merger.add(timelines(records, options), records);
      } else if (records.problems().count() == 0 && !(hasRows && isSlack)) {
        records.error(
            "has no timeline rows; write lines that start with a time, such as \"2024-03-05 14:32 UTC A switch fails\", or a table with a time column");
      }
    }
    List<Problem> problems =
        all.stream().flatMap(each -> each.problems().inOrder().stream()).toList();
    if (!problems.isEmpty()) {
      throw new BadFileException(problems);
    }
    PagerDuty.checkComplete(pages);
    List<Timeline> incidents = merger.merge();
    return new Result(
        incidents, all.stream().flatMap(each -> each.warnings().inOrder().stream()).toList());
  }

  /** Rejects files whose text exceeds the limit. Archives can expand, so call it after each one. */
  public static void checkSize(List<TimelineFile> files) throws BadFileException {
    if (files.stream().mapToLong(file -> file.text().length()).sum() > MAX_BYTES) {
      String message =
          "exceeds the size limit for timelines (%d MiB in all); export a shorter time range"
              .formatted(MAX_BYTES >> 20);
      throw new BadFileException(
          List.of(new Problem(files.get(files.size() - 1).name(), 1, 1, "", message)));
    }
  }

  private static void parse(
      TimelineFile file, FileRecords records, List<PagerDuty.Page> pages, Slack slack) {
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
      JsonRecords.read(text, records, pages, slack);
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

  private static List<Timeline> timelines(FileRecords records, Options options) {
    TimeResolver times = new TimeResolver(records, options);
    RowReader reader = new RowReader(records);
    Map<String, List<UnresolvedRow>> byIncident = new LinkedHashMap<>();
    for (TimeResolver.Timed each : times.resolve()) {
      UnresolvedRow row = reader.read(each.fields(), each.instant());
      byIncident.computeIfAbsent(row.row().incident(), name -> new ArrayList<>()).add(row);
    }
    List<Timeline> timelines = new ArrayList<>();
    if (records.problems().count() == 0) {
      for (var each : byIncident.entrySet()) {
        List<Row> rows = RowOrder.sort(each.getValue(), records);
        timelines.add(
            new Timeline(
                each.getKey(), rows, records.prose(), times.zone(), records.isDateAssumed));
      }
    }
    return timelines;
  }
}
