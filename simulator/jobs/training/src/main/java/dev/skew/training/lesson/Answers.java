package dev.skew.training.lesson;

import dev.skew.rehearse.runbook.TypedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares a typed answer with the right ones, forgiving its spelling and the words around it. */
public final class Answers {

  /** The port of an {@code instance} label, which a learner may leave out. */
  private static final Pattern PORT = Pattern.compile("^([a-z][\\w.-]*):\\d+$");

  private static final Pattern SEPARATORS = Pattern.compile("[\\s,;!?()]+");

  private static final List<String> NUMBERS =
      words("zero one two three four five six seven eight nine ten eleven twelve");

  /** They cannot be an answer of their own in a sentence that names another. */
  private static final List<String> FILLERS =
      words(
          "a an the it its is are was were has have be i we think guess that this one of in on at"
              + " to for by with now still again only just answer service server node member"
              + " deployment pod replica alert route path status code value version reason name"
              + " named called returns says shows gives");

  private static final List<String> DOUBTS = words("not no never or nor isnt except but neither");

  /** Words with the same beginning count as one, as "leads" and "leader" do. */
  private static final int STEM = 4;

  /** The most words into which a learner may split a name, as in "error budget burn". */
  private static final int MAX_PARTS = 6;

  private Answers() {}

  /**
   * How a typed answer compares.
   *
   * @param accepted the right answer that it gives, if any
   * @param isUnclear whether it has a right answer among words that could be another
   */
  record Verdict(Optional<String> accepted, boolean isUnclear) {}

  /** An answer without what never matters: case, spacing, quotes, a period and a port. */
  public static String canonical(String answer) {
    return withoutPort(
        TypedText.normalize(answer.replaceAll("[\"'`]", "")).replaceFirst("\\.$", ""));
  }

  static String withoutPort(String answer) {
    return PORT.matcher(answer).replaceFirst("$1");
  }

  /** Whether an answer is a number, in digits or as a word. */
  public static boolean isNumber(String answer) {
    return key(canonical(answer)).matches("-?\\d+(\\.\\d+)?");
  }

  static Verdict judge(String typed, List<String> right, String question) {
    Optional<String> exact =
        right.stream().filter(each -> canonical(each).equals(canonical(typed))).findFirst();
    if (exact.isPresent()) {
      return new Verdict(exact, /* isUnclear= */ false);
    }
    List<String> rest = new ArrayList<>(words(typed));
    List<String> named = new ArrayList<>();
    for (String each : right) {
      if (remove(each, rest)) {
        named.add(each);
      }
    }
    if (named.isEmpty()) {
      return new Verdict(Optional.empty(), /* isUnclear= */ false);
    }
    boolean isClear = rest.stream().noneMatch(word -> isRival(word, named.get(0), question));
    return new Verdict(isClear ? Optional.of(named.get(0)) : Optional.empty(), !isClear);
  }

  /** Removes the first run of words that spells an answer. */
  private static boolean remove(String answer, List<String> words) {
    String wanted = joined(words(answer));
    for (int from = 0; from < words.size() && !wanted.isEmpty(); from++) {
      int limit = Math.min(words.size(), from + Math.max(MAX_PARTS, words(answer).size()));
      for (int to = from + 1; to <= limit; to++) {
        if (joined(words.subList(from, to)).equals(wanted)) {
          words.subList(from, to).clear();
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Beside a number or a numbered name, only another such word is a rival. Beside any other answer,
   * every word is, except fillers and those of a question that does not list the candidates.
   */
  private static boolean isRival(String word, String answer, String question) {
    if (DOUBTS.contains(word)) {
      return true;
    }
    if (FILLERS.contains(word) && !(isNumber(word) && isNumber(answer))) {
      return false;
    }
    if (hasDigit(joined(words(answer)))) {
      return hasDigit(key(word));
    }
    List<String> asked = new ArrayList<>(words(question));
    return remove(answer, asked) || asked.stream().noneMatch(each -> stem(each).equals(stem(word)));
  }

  private static String stem(String word) {
    return word.substring(0, Math.min(STEM, word.length()));
  }

  private static boolean hasDigit(String text) {
    return text.chars().anyMatch(Character::isDigit);
  }

  private static List<String> words(String text) {
    return SEPARATORS
        .splitAsStream(text)
        .map(Answers::canonical)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /** Two numbers in a row do not spell a third. */
  private static String joined(List<String> words) {
    return String.join(" ", words.stream().map(Answers::key).toList())
        .replaceAll("(?<!\\d) | (?!\\d)", "");
  }

  /** The letters and digits of a word, with the sign and the separators of its numbers. */
  private static String key(String word) {
    int number = NUMBERS.indexOf(word.equals("none") ? "zero" : word);
    return number >= 0
        ? String.valueOf(number)
        : word.replaceFirst("^v(?=\\d)", "")
            .replaceAll("(^-(?=\\d)|(?<=\\d)[^\\p{L}\\d](?=\\d))|[^\\p{L}\\d<>=]", "$1");
  }
}
