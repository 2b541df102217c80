package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import dev.skew.rehearse.incident.impact.PhraseMatcher;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings and rules of the shared {@code vocabulary.txt} and of each system's. */
final class Vocabulary {

  private static final int GAP = 3;
  private static final Pattern HEADER =
      Pattern.compile(
          "(\\w+) (\\S+) (\\w+)(?: ends (\\S+))?(?: after (\\S+))?(?: with (\\S+))?: ?(.*)");

  private static final int DEFAULT_PRIORITY = 250;
  private static final Pattern DEFINITION = Pattern.compile("(\\$?[a-z-]+) = (.+)");

  static final Vocabulary STANDARD = new Vocabulary(Plugins.of(VocabularySource.class));

  private record Declaration(int priority, PhraseRule rule, List<String> phrases) {}

  private final List<SystemTerms> systems = new ArrayList<>();
  private final Map<Setting, List<String>> shared = new EnumMap<>(Setting.class);
  private final List<PhraseRule> rules = new ArrayList<>();

  /** Each phrase means an index of the rules. */
  private final PhraseMatcher<Integer> phrases = new PhraseMatcher<>();

  Vocabulary(List<VocabularySource> sources) {
    List<Declaration> declared = read("", BundledText.read(Vocabulary.class, "vocabulary.txt"));
    sources.forEach(source -> declared.addAll(read(source.name(), source.vocabulary())));
    declared.removeIf(each -> each.rule().scope() == PhraseRule.Scope.SERVICE);
    declared.sort(Comparator.comparingInt(Declaration::priority));
    for (Declaration each : declared) {
      rules.add(each.rule());
      each.phrases().forEach(phrase -> phrases.add(rules.size() - 1, phrase));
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
            phrases.define(name, words);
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

  List<SystemTerms> systems() {
    return Collections.unmodifiableList(systems);
  }

  /** The settings of the shared file, which has the words for any database. */
  SystemTerms database() {
    return new SystemTerms(SystemTerms.DATABASE, shared);
  }

  boolean isUnsimulated(String word) {
    return phrases.contains("$unsimulated", word);
  }

  List<PhraseRule> rules() {
    return Collections.unmodifiableList(rules);
  }

  /** The rules that match a clause, by priority, except that symptoms come last. */
  List<Mention> find(Clause clause) {
    Map<Integer, Mention> found = new TreeMap<>();
    for (var each : phrases.find(clause.tokens(), position -> gap(clause, position))) {
      found.computeIfAbsent(
          each.meaning(), rule -> Mention.of(rules.get(rule), clause, each.words()));
    }
    return found.values().stream()
        .sorted(Comparator.comparing(each -> each.rule().isSymptom()))
        .toList();
  }

  /** "On db-1" does not count toward a gap. */
  private static int gap(Clause clause, int from) {
    return List.of(clause.word(from + 1), clause.word(from + 2)).contains(RowToken.HOST)
        ? GAP + 2
        : GAP;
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
