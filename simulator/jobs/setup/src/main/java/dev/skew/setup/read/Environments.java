package dev.skew.setup.read;

import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.setup.question.Weights;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the names of environments in paths and namespaces, and ranks them. */
final class Environments {

  /** The environment of a path or a namespace that names none. */
  static final String DEFAULT = "default";

  /** The {@link #rank} of the environment that the user has asked for. */
  static final int WANTED_RANK = -1;

  static final int PRODUCTION_RANK = 0;
  static final int DEFAULT_RANK = 1;

  private static final int MAX_LISTED = 5;

  /** The spellings of each environment, the usual one first. The index is its rank. */
  private static final List<List<String>> SPELLINGS =
      List.of(
          List.of("production", "prod", "prd", "live"),
          List.of(DEFAULT),
          List.of("preprod", "pre-prod", "preproduction"),
          List.of("staging", "stage", "stg"),
          List.of("nonprod", "non-prod"),
          List.of("uat"),
          List.of("qa"),
          List.of("test", "testing"),
          List.of("demo"),
          List.of("sandbox"),
          List.of("development", "develop", "dev"),
          List.of("local", "minikube"));

  /** Ordinary words count only at the end of a name, unlike in {@code dev-portal}. */
  private static final String WORDS =
      "(?:pre-?|non-?)?prod(?:uction)?|prd|staging|stg|uat|qa|development|(?:live|stage|test"
          + "|testing|demo|sandbox|develop|dev|local|minikube)(?=$|[/.]|[-_]values|-(?:eu|us|uk|ap|east|west)\\b|[-_]?\\d)";

  private static final Pattern NAME =
      Pattern.compile(
          "(?<![a-z0-9])(?<word>%s)(?<suffix>[-_]?\\d+|-(?:eu|us|uk|ap|east|west)\\b[a-z0-9-]*)?(?![a-z])"
              .formatted(WORDS));

  private final Optional<String> wanted;
  private final Set<String> seen = new TreeSet<>();

  Environments(Optional<String> wanted) {
    this.wanted =
        wanted
            .map(name -> name.toLowerCase(Locale.ROOT))
            .map(name -> NAME.matcher(name).matches() ? lastNameIn(name) : name);
  }

  /**
   * The environment of a path or a namespace. Any word, such as blue, is one if the user asks for
   * it.
   */
  String of(String path) {
    String text = path.toLowerCase(Locale.ROOT);
    return wanted
        .filter(name -> !NAME.matcher(name).matches() && hasWord(text, name))
        .orElseGet(() -> lastNameIn(text));
  }

  private static boolean hasWord(String text, String word) {
    return text.matches("(.*[^a-z0-9])?" + Pattern.quote(word) + "([^a-z0-9].*)?");
  }

  /**
   * In its usual spelling, with any number or region: {@code production-eu} for {@code prod-eu}.
   */
  private static String lastNameIn(String text) {
    String found = DEFAULT;
    Matcher name = NAME.matcher(text);
    while (name.find()) {
      found = usualSpelling(name.group("word")) + Objects.toString(name.group("suffix"), "");
    }
    return found;
  }

  private static String usualSpelling(String word) {
    return SPELLINGS.stream()
        .filter(each -> each.contains(word))
        .map(each -> each.get(0))
        .findFirst()
        .orElse(word);
  }

  /** A name as it is in all environments: {@code web} for {@code web-prod}. */
  static String without(String name) {
    return NAME.matcher(name).replaceAll("").replaceAll("^-|-$|-(?=-)", "");
  }

  /** The lower, the more preferred. An unknown name comes last. */
  int rank(String environment) {
    String word = environment.replaceFirst("[-_\\d].*", "");
    return wanted.equals(Optional.of(environment))
        ? WANTED_RANK
        : (int) SPELLINGS.stream().takeWhile(each -> !each.contains(word)).count();
  }

  boolean isWanted(String name) {
    return rank(of(name)) == WANTED_RANK && !of(name).equals(DEFAULT);
  }

  Comparator<String> order() {
    return Comparator.comparing(this::rank).thenComparing(Comparator.naturalOrder());
  }

  /**
   * Whether the files of an environment apply to the chosen one, as production to production-eu.
   */
  static boolean applies(String environment, String chosen) {
    return environment.equals(DEFAULT) || (chosen + "-").startsWith(environment + "-");
  }

  /**
   * Tells the user of a choice, if there was one.
   *
   * @param read the files and directories that were read
   * @param alternatives those that deploy the same system in another way
   */
  void report(
      List<String> read,
      String chosen,
      Collection<String> all,
      List<String> alternatives,
      Notes notes) {
    seen.addAll(all);
    List<String> others =
        all.stream()
            .filter(each -> !each.equals(chosen) && !each.equals(DEFAULT))
            .distinct()
            .sorted(order())
            .toList();
    List<String> skipped = Stream.concat(others.stream(), alternatives.stream()).toList();
    if (!skipped.isEmpty()) {
      notes.ask(
          Weights.CHOSEN_DEPLOYMENT,
          "Read the %s deployment (%s), and not %s"
              .formatted(chosen, listing(read), listing(skipped)),
          (others.isEmpty() ? "" : "--env " + others.get(0) + ", or ")
              + "name the files of another after --from");
    }
  }

  private static String listing(List<String> names) {
    return Listing.of(names.stream().distinct().toList(), MAX_LISTED);
  }

  /** Refuses an environment that was in none of the reported choices. */
  void requireWanted() {
    if (wanted.isPresent() && !seen.contains(wanted.get())) {
      throw new InitException(
          "--env %s: no such environment; the inputs have %s"
              .formatted(wanted.get(), seen.isEmpty() ? "only one" : String.join(", ", seen)));
    }
  }
}
