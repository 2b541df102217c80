package dev.skew.monitoring.evidence;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells a slip of the keyboard from a name that is merely similar. */
public final class Spellings {
  private static final int MIN_LENGTH = 5;
  private static final Pattern NO_DIGIT = Pattern.compile("\\D");
  private static final Pattern SEPARATOR = Pattern.compile("[-_ ]");

  private static final Pattern KIND =
      Pattern.compile("[-_](service|svc|deployment|pods?|endpoints)$");

  private Spellings() {}

  /** Whether two different words differ only in case, in separators, or by one edit of a letter. */
  public static boolean isMisspelling(String first, String second) {
    if (first.equals(second) || !digits(first).equals(digits(second))) {
      return false;
    }
    String one = plain(first);
    String other = plain(second);
    return one.equals(other)
        || (Math.min(one.length(), other.length()) >= MIN_LENGTH && differByOneEdit(one, other));
  }

  /**
   * Whether names are misspellings, or one has a further word, as in {@code cart} and {@code
   * cart-service}.
   */
  public static boolean areRelated(String first, String second) {
    return isMisspelling(first, second) || addsWord(first, second) || addsWord(second, first);
  }

  /** Whether two different names are related, or the last word of one is cut short. */
  public static boolean areNear(String first, String second) {
    boolean isCutShort =
        Math.min(first.length(), second.length()) >= MIN_LENGTH
            && (first.startsWith(second) || second.startsWith(first));
    return !first.equals(second) && (isCutShort || areRelated(first, second));
  }

  /** A name without the word for its kind, as in {@code cart-service}. */
  public static String stem(String name) {
    return plain(KIND.matcher(name).replaceFirst(""));
  }

  private static boolean addsWord(String longer, String shorter) {
    return longer.startsWith(shorter + "-") || longer.endsWith("-" + shorter);
  }

  private static String digits(String word) {
    return NO_DIGIT.matcher(word).replaceAll("");
  }

  public static String plain(String word) {
    return SEPARATOR.matcher(word.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  /**
   * A letter is added or left out, or two are swapped. A replaced letter often tells siblings
   * apart.
   */
  private static boolean differByOneEdit(String one, String other) {
    int start = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    String longer = (one.length() >= other.length() ? one : other).substring(start);
    String shorter = (one.length() >= other.length() ? other : one).substring(start);
    return longer.substring(1).equals(shorter)
        || (longer.length() > 1
            && shorter.equals(longer.substring(1, 2) + longer.charAt(0) + longer.substring(2)));
  }
}
