package dev.skew.rehearse.incident.impact;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word, a quantity or a punctuation mark.
 *
 * @param text the text, in lower case
 * @param type the type, such as {@code HOST}, as {@code phrases.txt} lists them; empty for a plain
 *     word
 * @param index its place in the sentence, in characters
 */
record Word(String text, String type, int index) implements PhraseMatcher.Token {

  private static final List<String> NUMBERS =
      List.of("zero one two three four five six seven eight nine ten eleven twelve".split(" "));
  private static final Map<String, Double> AMOUNTS =
      Map.of(
          "a", 1.0, "an", 1.0, "half an", 0.5, "fifteen", 15.0, "twenty", 20.0, "thirty", 30.0,
          "forty", 40.0, "fifty", 50.0, "ninety", 90.0);
  private static final Map<String, Integer> FRACTIONS =
      Map.of("half", 2, "third", 3, "quarter", 4, "fifth", 5, "tenth", 10);
  private static final String DIGITS = "\\d{1,6}(?:\\.\\d{1,6})?";
  private static final String SMALL = String.join("|", NUMBERS);
  private static final String PART =
      "(%s|%s|half an|an?(?= [hmd])|fifteen|twenty|thirty|forty|fifty|ninety)[ -]?"
              .formatted(DIGITS, SMALL)
          + "(ms|milliseconds?|seconds?|secs?|minutes?|mins?|hours?|hrs?|days?|(?<=\\d)[smhd])"
          + "(?![a-z])";
  private static final Pattern SPAN_PART = Pattern.compile(PART);
  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "(?<SPAN>(?![45]\\d\\ds)" + PART + "(?:,? ?(?:and )?" + PART + "){0,3})",
              "(?<SHARE>"
                  + DIGITS
                  + " ?(?:%|per ?cent\\b)|half(?= of| the)"
                  + "|(?:a|one|two|three)[ -](?:third|quarter|fifth|tenth)s?(?= of)"
                  + "|(?:one|1) (?:in|out of) (?:\\d{1,4}|"
                  + SMALL
                  + ")\\b)",
              "(?<STATUS>(?:5(?:0[0234]|2\\d|xx)|40[134]|429|4xx)s?\\b(?![.,]\\d))",
              "(?<NUMBER>\\d++(?:[.:,/-]\\d++){0,6}+(?![\\p{L}]))",
              "[\\p{L}\\d]++(?:[-'._][\\p{L}\\d]++){0,9}+",
              "[,;:]"));
  private static final Pattern HOST =
      Pattern.compile("(?!auth0|ec2|route53|oauth2|ipv\\d)[a-z][a-z-]{1,60}\\d{1,5}");
  private static final Pattern DOMAIN =
      Pattern.compile("[a-z][a-z\\d.-]{1,200}\\.(?:com|org|net|io|dev|gov|edu|cloud|app|uk|de)");

  static List<Word> split(String sentence) {
    List<Word> words = new ArrayList<>();
    Matcher token = TOKEN.matcher(sentence.toLowerCase(Locale.ROOT).replace('\u2019', '\''));
    while (token.find()) {
      String text = token.group();
      if (text.endsWith("n't") || text.equals("cannot")) {
        String verb = text.startsWith("can") ? "can" : text.substring(0, text.length() - 3);
        words.add(new Word(verb, "", token.start()));
        words.add(new Word("not", "", token.start()));
      } else {
        words.add(new Word(text, type(token, text), token.start()));
      }
    }
    return words;
  }

  private static String type(Matcher token, String text) {
    for (String type : List.of("SPAN", "SHARE", "STATUS", "NUMBER")) {
      if (token.start(type) >= 0) {
        return type;
      }
    }
    if (Character.isDigit(text.charAt(text.length() - 1)) && HOST.matcher(text).matches()) {
      return "HOST";
    }
    return text.contains(".") && DOMAIN.matcher(text).matches() ? "DOMAIN" : "";
  }

  boolean endsClause() {
    return text.equals(",") || text.equals(";") || text.equals("but");
  }

  /** The length of a {@code SPAN}. */
  Duration span() {
    double millis = 0;
    for (Matcher part = SPAN_PART.matcher(text); part.find(); ) {
      String unit = part.group(2);
      millis +=
          amount(part.group(1))
              * switch (unit.charAt(0)) {
                case 'd' -> 86_400_000;
                case 'h' -> 3_600_000;
                case 's' -> 1_000;
                default -> unit.equals("ms") || unit.startsWith("milli") ? 1 : 60_000;
              };
    }
    // No incident lasts longer, and the nanoseconds must fit a long.
    return Duration.ofMillis(Math.min(Math.round(millis), Duration.ofDays(3650).toMillis()));
  }

  /** The value of a {@code SHARE}, from 0. A fraction is rounded to a whole percentage. */
  BigDecimal percent() {
    String[] parts = text.split("[ %-]|(?=per)", 0);
    String last = parts[parts.length - 1];
    Integer fraction = FRACTIONS.get(last.replaceAll("s$", ""));
    if (fraction != null) {
      double count = parts.length == 1 ? 1 : amount(parts[0]);
      return BigDecimal.valueOf(Math.round(100 * count / fraction));
    }
    if (text.contains(" in ") || text.contains(" out of ")) {
      return BigDecimal.valueOf(Math.round(10_000 / Math.max(1, amount(last))), 2);
    }
    return BigDecimal.valueOf(amount(parts[0]));
  }

  private static double amount(String text) {
    return Character.isDigit(text.charAt(0))
        ? Double.parseDouble(text)
        : AMOUNTS.getOrDefault(text, (double) NUMBERS.indexOf(text));
  }
}
