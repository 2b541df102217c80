package dev.skew.rehearse.shell;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The flags of a call and what is no flag, in any order, as programs in Go take them.
 *
 * @param values by the name of the flag, without dashes; the empty text for a switch
 * @param rest what is no flag
 * @param after what stands behind {@code --}
 */
public record Flags(Map<String, String> values, List<String> rest, List<String> after) {

  private static final Pattern BLANK = Pattern.compile(" ");

  /** Names with blanks between them, in their order. */
  public static Set<String> names(String text) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(BLANK.split(text, -1))));
  }

  /**
   * Reads words.
   *
   * @param withValue the flags that take a value, which may stand in the next word
   * @param switches those that take none
   * @throws UnknownFlagException for any other
   */
  public static Flags read(List<String> words, Set<String> withValue, Set<String> switches)
      throws UnknownFlagException {
    Map<String, String> values = new LinkedHashMap<>();
    List<String> rest = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.equals("--")) {
        return new Flags(values, rest, List.copyOf(words.subList(i + 1, words.size())));
      }
      if (!word.startsWith("-") || word.equals("-")) {
        rest.add(word);
        continue;
      }
      int equals = word.indexOf('=');
      String name = (equals < 0 ? word : word.substring(0, equals)).replaceFirst("^--?", "");
      if (equals >= 0 && (withValue.contains(name) || switches.contains(name))) {
        values.put(name, word.substring(equals + 1));
      } else if (withValue.contains(name)) {
        if (i + 1 == words.size()) {
          throw new UnknownFlagException("flag needs an argument: " + word);
        }
        values.put(name, words.get(++i));
      } else if (switches.contains(name)) {
        values.put(name, "");
      } else if (isGlued(word, withValue)) {
        values.put(name.substring(0, 1), name.substring(1));
      } else if (word.matches("-[a-z]{2,3}") && areSwitches(name, switches)) {
        name.chars().forEach(each -> values.put(String.valueOf((char) each), ""));
      } else {
        throw new UnknownFlagException(
            word.startsWith("--")
                ? "unknown flag: --" + name
                : "unknown shorthand flag: '%s' in %s".formatted(name.charAt(0), word));
      }
    }
    return new Flags(values, rest, List.of());
  }

  /** As {@code -ojson}. */
  private static boolean isGlued(String word, Set<String> withValue) {
    return word.length() > 2 && word.charAt(1) != '-' && withValue.contains(word.substring(1, 2));
  }

  private static boolean areSwitches(String letters, Set<String> switches) {
    return letters.chars().allMatch(each -> switches.contains(String.valueOf((char) each)));
  }

  public boolean has(String... names) {
    for (String name : names) {
      if (values.containsKey(name) && !"false".equals(values.get(name))) {
        return true;
      }
    }
    return false;
  }

  /** The value of the first of these flags that is there. */
  public String get(String fallback, String... names) {
    for (String name : names) {
      String value = values.get(name);
      if (value != null) {
        return value;
      }
    }
    return fallback;
  }

  /** The word at a place, or nothing. */
  public String word(int place) {
    return place < rest.size() ? rest.get(place) : "";
  }

  /** A flag that a tool does not have. */
  public static final class UnknownFlagException extends Exception {

    private static final long serialVersionUID = 1L;

    UnknownFlagException(String message) {
      super(message);
    }
  }
}
