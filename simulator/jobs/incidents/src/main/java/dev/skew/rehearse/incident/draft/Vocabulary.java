package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings and rules of the shared {@code vocabulary.txt} and of each system's. Rules are
 * indexed by the first letters of their phrases.
 */
final class Vocabulary {

  private static final int KEY_LENGTH = 3;
  private static final Pattern HEADER =
      Pattern.compile(
          "(\\w+) (\\S+) (\\w+)(?: ends (\\S+))?(?: after (\\S+))?(?: with (\\S+))?: ?(.*)");

  private static final int DEFAULT_PRIORITY = 250;
  private static final Pattern DEFINITION = Pattern.compile("(\\$?[a-z-]+) = (.+)");

  static final Vocabulary STANDARD = new Vocabulary(Plugins.of(VocabularySource.class));

  private record Declaration(int priority, PhraseRule rule, List<String> phrases) {}

  private record Entry(int rule, Phrase phrase) {}

  private final List<SystemTerms> systems = new ArrayList<>();
  private final Map<String, List<String>> sets = new HashMap<>();
  private final Map<Setting, List<String>> shared = new EnumMap<>(Setting.class);
  private final List<PhraseRule> rules = new ArrayList<>();
  private final Map<String, List<Entry>> index = new HashMap<>();

  Vocabulary(List<VocabularySource> sources) {
    List<Declaration> declared = read("", BundledText.read(Vocabulary.class, "vocabulary.txt"));
    sources.forEach(source -> declared.addAll(read(source.name(), source.vocabulary())));
    declared.removeIf(each -> each.rule().scope() == PhraseRule.Scope.SERVICE);
    declared.sort(Comparator.comparingInt(Declaration::priority));
    for (Declaration each : declared) {
      rules.add(each.rule());
      each.phrases().forEach(phrase -> add(new Phrase(phrase, sets)));
    }
  }

  /** Records the settings and word sets of a file, and returns its rules. */
  private List<Declaration> read(String system, String text) {
    List<Declaration> declared = new ArrayList<>();
    Map<Setting, List<String>> settings = system.isEmpty() ? shared : new EnumMap<>(Setting.class);
    int priority = DEFAULT_PRIORITY;
    for (String line : text.lines().filter(each -> !each.matches("\\s*(#.*)?")).toList()) {
      Matcher definition = DEFINITION.matcher(line);
      try {
        if (definition.matches()) {
          String name = definition.group(1);
          List<String> words = List.of(definition.group(2).split(" +"));
          if (name.startsWith("$")) {
            sets.computeIfAbsent(name, absent -> new ArrayList<>()).addAll(words);
          } else if (name.equals("read") && words.size() != 1) {
            throw new IllegalArgumentException("expected one operation");
          } else {
            settings.put(Setting.valueOf(constant(name)), words);
          }
        } else if (line.startsWith("priority ")) {
          priority = Integer.parseInt(line.substring("priority ".length()));
        } else if (line.startsWith(" ") && !declared.isEmpty()) {
          declared.get(declared.size() - 1).phrases().addAll(List.of(line.split(";")));
        } else {
          declared.add(new Declaration(priority, rule(system, line), new ArrayList<>()));
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalStateException("invalid vocabulary of " + system + ": " + line, e);
      }
    }
    if (settings.containsKey(Setting.READ)) {
      systems.add(new SystemTerms(system, settings));
    }
    return declared;
  }

  private static String constant(String word) {
    return word.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static PhraseRule rule(String system, String line) {
    Matcher header = HEADER.matcher(line);
    if (!header.matches()) {
      throw new IllegalArgumentException("expected a rule");
    }
    return new PhraseRule(
        PhraseRule.Kind.valueOf(constant(header.group(1))),
        header.group(2),
        PhraseRule.Scope.valueOf(constant(header.group(3))),
        system,
        header.group(4) == null ? List.of() : List.of(header.group(4).split(",")),
        Objects.requireNonNullElse(header.group(5), ""),
        Objects.requireNonNullElse(header.group(6), ""),
        header.group(7));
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

  List<SystemTerms> systems() {
    return Collections.unmodifiableList(systems);
  }

  /** The settings of the shared file, which has the words for any database. */
  SystemTerms database() {
    return new SystemTerms(SystemTerms.DATABASE, shared);
  }

  boolean isUnsimulated(String word) {
    return sets.getOrDefault("$unsimulated", List.of()).contains(word);
  }

  List<PhraseRule> rules() {
    return Collections.unmodifiableList(rules);
  }

  /** The rules that match a clause, by priority, except that symptoms come last. */
  List<Mention> find(Clause clause) {
    Map<Integer, Mention> found = new TreeMap<>();
    for (int position = 0; position < clause.tokens().size(); position++) {
      for (Entry entry : index.getOrDefault(key(clause.word(position)), List.of())) {
        Optional<BitSet> matched = entry.phrase().match(clause, position);
        if (matched.isPresent() && !found.containsKey(entry.rule())) {
          found.put(entry.rule(), Mention.of(rules.get(entry.rule()), clause, matched.get()));
        }
      }
    }
    return found.values().stream()
        .sorted(Comparator.comparing(each -> each.rule().isSymptom()))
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
