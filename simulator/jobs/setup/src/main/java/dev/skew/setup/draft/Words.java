package dev.skew.setup.draft;

import dev.skew.kernel.text.BundledText;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the words of a name mean, by the table {@code words.txt}. */
enum Words {
  LINK,
  OCCASIONAL,
  SIDE,
  WORKER,
  SCHEDULER,
  CONSUMPTION,
  CACHE,
  ENGINE,
  MEMBER;

  private static final Map<Words, Pattern> PATTERNS = new EnumMap<>(Words.class);

  static {
    BundledText.read(Words.class, "words.txt")
        .replaceAll("(?m)^#.*$", "")
        .replaceAll("\\R +", " ")
        .lines()
        .filter(line -> !line.isBlank())
        .map(line -> line.split(" +", 2))
        .forEach(
            row ->
                PATTERNS.put(
                    valueOf(row[0].toUpperCase(Locale.ROOT)),
                    Pattern.compile(row[1].replace(' ', '|'))));
  }

  boolean areIn(String text) {
    return of(text).anyMatch(this::has);
  }

  private boolean has(String word) {
    return Objects.requireNonNull(PATTERNS.get(this)).matcher(word).matches();
  }

  /** The same text for the names of all servers of one database, such as db-primary and db-2. */
  static String stem(String name) {
    return of(name.replaceAll("(?<=[a-zA-Z])\\d{1,2}(?=$|[-._])", ""))
        .filter(word -> !MEMBER.has(word))
        .collect(Collectors.joining("-"));
  }

  private static Stream<String> of(String text) {
    return Stream.of(text.toLowerCase(Locale.ROOT).split("[^a-z0-9]+"))
        .filter(word -> !word.isEmpty() && word.length() < 64);
  }
}
