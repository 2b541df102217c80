package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.kernel.text.Timestamp;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time with which a line of a postmortem starts a row.
 *
 * @param field the field that takes the time
 * @param message the rest of the line
 */
record RowStart(Form form, String field, String time, String message) {
  enum Form {
    /** "14:32 A switch fails" */
    TIME,
    /** "At 14:32, a switch fails" */
    SENTENCE,
    /** "2024-03-05: A switch fails" */
    DATE,
    /** "Detected: 14:32" */
    LABEL
  }

  private static final Pattern RELATIVE =
      Pattern.compile(
          "T ?[-+\u2212] ?(\\d[\\d.]* ?(hours?|hrs?|h|minutes?|mins?|m|seconds?|secs?|s) ?)+\\b|T ?\\+? ?0\\b(?![.:]\\d)");
  private static final Pattern LEAD =
      Pattern.compile(
          "^[\\])]?\\s*(?:(?:-{2,9}|:{2,9}|[-=]>|[-:|,;.\u2013\u2014\u2192])(?:\\s+|$)|:(?!\\w+:)|[,;\u2013\u2014])?");

  /** A bracket, an emoji, or the words with which a sentence introduces its time. */
  private static final Pattern OPENING =
      Pattern.compile(
          "[\\[(]|(?:\\p{So}\ufe0f?|:\\w+:) |(?:By|(?:Starting|Beginning) at|At (?:approximately|about|around|roughly)|Approximately|Around) (?=\\d\\d?:\\d\\d)");

  private static final Pattern SENTENCE =
      Pattern.compile("(?i)(at|on|by|about|around|approximately|starting|beginning) ");

  /** 14.32 or 1432 before a separator. */
  private static final Pattern WITHOUT_COLON =
      Pattern.compile(
          "^((?:[01]\\d|2[0-3])(?=\\.)|0\\d|1[0-8]|2[1-3])\\.?([0-5]\\d)(?=:? [-\u2013\u2014] |: )");

  /** Where a label could end. */
  private static final Pattern BEFORE_TIME =
      Pattern.compile(
          "(?i) (?=((at|on|about|around) )?(~?\\d+([:./h-]\\d|st|nd|rd|th| ?[ap]\\.?m\\b|\\.? [adfjmnos][a-z]{2})|[a-z]{3,9}\\.?,? ([a-z]{3,9} )?\\d))");

  private static final Pattern AFTER_LABELED_TIME =
      Pattern.compile("\\.?| ?\\(.*|( [-\u2013\u2014]|:) .*");

  /** Durations, dates of the document itself, and parts of a sentence. */
  private static final Pattern NO_EVENT =
      Pattern.compile(
          "(?i)\\b(duration|time to|M?TT[ADMR]|downtime|elapsed|total|length|due|meeting|author|status)\\b"
              + "|^(last )?(publish|updat|modifi|edit|creat|review|writ)\\w+( on| at| date)?$|^date( and time|/time)?$"
              + "|\\b(from|until|since|between|and|to|before|after|the|of|for|in)$");

  private static final Pattern SEPARATOR = Pattern.compile(": | [-\u2013\u2014] ");

  static Optional<RowStart> of(PostmortemLine line, String whole) {
    Matcher opening = OPENING.matcher(whole);
    String opened = opening.lookingAt() ? whole.substring(opening.end()) : whole;
    String text = WITHOUT_COLON.matcher(opened).replaceFirst("$1:$2");
    Matcher relative = RELATIVE.matcher(text);
    if (relative.lookingAt()) {
      return Optional.of(
          new RowStart(Form.TIME, Columns.OFFSET, relative.group(), rest(text, relative.end())));
    }
    Timestamp.Prefix prefix = Timestamp.prefix(text).orElse(null);
    if (prefix == null) {
      return labeled(line, text);
    }
    String rest = rest(text, prefix.end());
    Form form = SENTENCE.matcher(whole).lookingAt() ? Form.SENTENCE : Form.TIME;
    if (prefix.timestamp().time() == null) {
      boolean isListed =
          line.kind() == Kind.ITEM
              || (line.kind() == Kind.TEXT
                  && rest.length() >= 12
                  && SEPARATOR.matcher(text.substring(prefix.end())).lookingAt());
      if (!isListed || rest.matches("(\\([^()]*\\):?)?") || Header.isAboutZones(rest)) {
        return Optional.empty();
      }
      form = Form.DATE;
    }
    return Optional.of(new RowStart(form, Columns.DATETIME, text.substring(0, prefix.end()), rest));
  }

  /** Whether the line starts with a time of day. */
  static boolean isTimed(PostmortemLine line) {
    return of(line, line.text())
        .filter(start -> start.form == Form.TIME || start.form == Form.SENTENCE)
        .isPresent();
  }

  private static String rest(String text, int from) {
    return LEAD.matcher(text.substring(from)).replaceFirst("").strip();
  }

  private static Optional<RowStart> labeled(PostmortemLine line, String text) {
    boolean isItem = line.kind() == Kind.ITEM;
    if (!isItem && line.kind() != Kind.TEXT) {
      return Optional.empty();
    }
    Matcher gap =
        BEFORE_TIME
            .matcher(text)
            .region(0, Math.min(text.length(), isItem ? 100 : 40))
            .useTransparentBounds(true);
    while (gap.find()) {
      String tail = text.substring(gap.end());
      Timestamp.Prefix found = Timestamp.prefix(tail).orElse(null);
      if (found != null) {
        String label = text.substring(0, gap.end()).replaceFirst("( *:| [-\u2013\u2014])? +$", "");
        boolean hasTime = found.timestamp().time() != null;
        boolean isSetOff =
            isItem || label.length() < gap.start() || (hasTime && found.timestamp().date() != null);
        boolean isEvent =
            label.matches("\\p{Lu}[^:.,;]+")
                && !NO_EVENT.matcher(label).find()
                && (hasTime || (label.length() <= 20 && !label.matches("(?i).*\\bdates?\\b.*")));
        if (!isSetOff
            || !isEvent
            || !AFTER_LABELED_TIME.matcher(tail.substring(found.end())).matches()) {
          return Optional.empty();
        }
        String rest = rest(tail, found.end());
        String message = label + separatorBefore(rest) + rest;
        return Optional.of(
            new RowStart(Form.LABEL, Columns.DATETIME, tail.substring(0, found.end()), message));
      }
    }
    return Optional.empty();
  }

  private static String separatorBefore(String rest) {
    if (rest.isEmpty()) {
      return "";
    }
    return rest.startsWith("(") ? " " : ": ";
  }

  /** Whether the time includes a date. */
  boolean hasDate() {
    return Timestamp.parse(time).map(Timestamp::date).isPresent();
  }
}
