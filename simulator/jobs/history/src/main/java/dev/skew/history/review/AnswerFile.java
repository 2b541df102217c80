package dev.skew.history.review;

import dev.skew.history.episode.Answer;
import dev.skew.history.episode.Mark;
import dev.skew.observe.telemetry.Labels;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A team's file of episodes. It is read anew for each use, because people also edit it. */
public record AnswerFile(Path path) {

  public static final String DEFAULT_NAME = "skew-episodes.yaml";

  // review-file.ts in the web UI finds the place of new entries in the same way.
  private static final Pattern LIST_KEY = Pattern.compile("(?m)^episodes:( *\\[ *])?");
  private static final Pattern NEXT_KEY = Pattern.compile("(?m)^[^\\s#-]");
  private static final Pattern DASH = Pattern.compile("(?m)^( *)-\\s");

  private static final Answer TRIAL_ENTRY =
      new Answer("-", Mark.NOISE, Labels.EMPTY, Optional.empty(), Answer.Likeness.ANY);

  /** The text of the file before and after an answer was added. */
  public record Change(String before, String after) {}

  /** None if the file does not exist. */
  public List<Answer> answers() {
    return answersIn(text());
  }

  /** Rejects a file that could not take an answer, before anyone gives one. */
  public void requireAppendable() {
    OutputFile.requireWritable(path);
    extended(text(), "", List.of(TRIAL_ENTRY));
  }

  /** Adds those answers that the file lacks, and creates it if necessary. */
  public Change append(String description, List<Answer> answers) {
    String text = text();
    List<Answer> known = answersIn(text);
    List<Answer> added = answers.stream().filter(each -> !known.contains(each)).distinct().toList();
    if (added.isEmpty()) {
      return new Change(text, text);
    }
    String extended = extended(text, description, added);
    OutputFile.replace(path, extended);
    return new Change(text, extended);
  }

  /** Takes back the latest change. Returns false if someone has edited the file since. */
  public boolean undo(Change change) {
    if (!text().equals(change.after)) {
      return false;
    }
    OutputFile.replace(path, change.before.isBlank() ? AnswerWriter.FILE_START : change.before);
    return true;
  }

  private String text() {
    return Files.notExists(path) ? "" : InputFiles.text(path, "a file of episodes");
  }

  private List<Answer> answersIn(String text) {
    return AnswerReader.read(path.toString(), text);
  }

  private String extended(String text, String description, List<Answer> added) {
    List<Answer> expected = Stream.concat(answersIn(text).stream(), added.stream()).toList();
    String extended = withEntries(text, AnswerWriter.entries(description, added));
    if (extended.getBytes(StandardCharsets.UTF_8).length > InputFiles.MAX_TEXT_BYTES) {
      throw new BadInputException(
          "%s: another answer would exceed the size limit (%d bytes); remove old entries"
              .formatted(path, InputFiles.MAX_TEXT_BYTES));
    }
    if (!readsAs(extended, expected)) {
      throw new BadInputException(
          path
              + ": an answer cannot be added; write episodes: at the start of a line, and each entry below it after a dash");
    }
    return extended;
  }

  private boolean readsAs(String text, List<Answer> expected) {
    try {
      return answersIn(text).equals(expected);
    } catch (BadInputException e) {
      return false;
    }
  }

  /** Puts entries at the end of the list, with its indentation and the file's line breaks. */
  private static String withEntries(String text, String entries) {
    String lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
    String start = text.isBlank() ? AnswerWriter.FILE_START : text;
    String lines = start.endsWith("\n") ? start : start + lineBreak;
    Matcher key = LIST_KEY.matcher(lines);
    if (!key.find()) {
      return lines + ("episodes:\n" + entries).replace("\n", lineBreak);
    }
    Matcher next = NEXT_KEY.matcher(lines);
    int end = next.find(key.end()) ? next.start() : lines.length();
    String list = lines.substring(key.end(), end);
    Matcher dash = DASH.matcher(list);
    int shift = dash.find() ? dash.group(1).length() - AnswerWriter.INDENT : 0;
    return lines.substring(0, key.start())
        + "episodes:"
        + list
        + entries.indent(shift).replace("\n", lineBreak)
        + lines.substring(end);
  }
}
