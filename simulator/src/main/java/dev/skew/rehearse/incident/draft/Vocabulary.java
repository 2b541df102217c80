package dev.skew.rehearse.incident.draft;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules of {@code vocabulary.txt}, indexed by the first letters of their phrases. */
final class Vocabulary {

  private static final int KEY_LENGTH = 3;
  private static final Pattern HEADER =
      Pattern.compile("(\\w+) (\\S+) (\\w+)(?: ends (\\S+))?(?: after (\\S+))?: ?(.*)");

  static final Vocabulary STANDARD = new Vocabulary(resource());

  private record Entry(int rule, Phrase phrase) {}

  private final List<PhraseRule> rules = new ArrayList<>();
  private final Map<String, List<Entry>> index = new HashMap<>();

  private Vocabulary(String text) {
    Map<String, List<String>> sets = new HashMap<>();
    for (String line : text.lines().toList()) {
      if (line.startsWith("$")) {
        List<String> words = List.of(line.split(" "));
        sets.put(words.get(0), Phrase.expand(words.subList(2, words.size()), sets));
      } else if (line.startsWith(" ")) {
        Stream.of(line.split(";")).forEach(phrase -> add(new Phrase(phrase, sets)));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        rules.add(rule(line));
      }
    }
  }

  private static String resource() {
    try (InputStream in = Vocabulary.class.getResourceAsStream("vocabulary.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static PhraseRule rule(String line) {
    Matcher header = HEADER.matcher(line);
    if (!header.matches()) {
      throw new IllegalStateException("invalid rule: " + line);
    }
    return new PhraseRule(
        PhraseRule.Kind.valueOf(header.group(1).toUpperCase(Locale.ROOT)),
        header.group(2),
        header.group(3),
        header.group(4) == null ? List.of() : List.of(header.group(4).split(",")),
        Objects.requireNonNullElse(header.group(5), ""),
        header.group(6));
  }

  private void add(Phrase phrase) {
    Entry entry = new Entry(rules.size() - 1, phrase);
    phrase.openers().stream()
        .map(Vocabulary::key)
        .distinct()
        .forEach(key -> index.computeIfAbsent(key, absent -> new ArrayList<>()).add(entry));
  }

  private static String key(String word) {
    return word.substring(0, Math.min(word.length(), KEY_LENGTH));
  }

  List<PhraseRule> rules() {
    return Collections.unmodifiableList(rules);
  }

  /** The rules that match a clause, in the order of the file, except that symptoms come last. */
  List<Mention> find(Clause clause) {
    Map<Integer, Mention> found = new TreeMap<>();
    for (int position = 0; position < clause.tokens().size(); position++) {
      for (Entry entry : index.getOrDefault(key(clause.word(position)), List.of())) {
        entry
            .phrase()
            .match(clause, position)
            .ifPresent(
                matched ->
                    found.computeIfAbsent(
                        entry.rule(), rule -> Mention.of(rules.get(rule), clause, matched)));
      }
    }
    return found.values().stream()
        .sorted(Comparator.comparing(each -> each.rule().kind() == PhraseRule.Kind.SYMPTOM))
        .toList();
  }

  /** The topic of a command; empty if no rule suggests its kind. */
  String topicOf(String command) {
    return rules.stream()
        .filter(rule -> !rule.template().isEmpty() && command.startsWith(verb(rule.template())))
        .map(PhraseRule::topic)
        .findFirst()
        .orElse("");
  }

  /** Disk faults differ only by a flag. */
  private static String verb(String template) {
    return template.replaceFirst("( --(?!fault)|\\{).*", "");
  }
}
