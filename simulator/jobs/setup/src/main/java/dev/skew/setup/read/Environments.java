package dev.skew.setup.read;

import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the names of environments in paths and namespaces, and ranks them. */
final class Environments {

  static final String DEFAULT = "default";

  /** From the most to the least preferred, each with its other spellings. */
  private static final List<String> NAMES =
      List.of(
          ("production|prod|prd|live default preprod|pre-prod|preproduction staging|stage|stg"
                  + " nonprod|non-prod uat qa test|testing demo sandbox development|develop|dev"
                  + " local|minikube")
              .split(" "));

  /** Ordinary words count only at the end of a name, unlike in {@code dev-portal}. */
  private static final String WORDS =
      "(?:pre-?|non-?)?prod(?:uction)?|prd|staging|stg|uat|qa|development|(?:live|stage|test"
          + "|testing|demo|sandbox|develop|dev|local|minikube)(?=$|[/.]|[-_]values|[-_]?\\d)";

  private static final Pattern NAME =
      Pattern.compile(
          "(?<![a-z0-9])(%s)([-_]?\\d+|-(?:eu|us|uk|ap|east|west)\\b[a-z0-9-]*)?(?![a-z])"
              .formatted(WORDS));

  private final String wanted;
  private final Set<String> seen = new TreeSet<>();

  /** The argument is the value of {@code --env}, or empty. */
  Environments(String wanted) {
    String name = wanted.toLowerCase(Locale.ROOT);
    this.wanted = NAME.matcher(name).matches() ? known(name) : name;
  }

  /** That of a path or a namespace. Any word can be one if the user asks for it. */
  String of(String path) {
    String text = path.toLowerCase(Locale.ROOT);
    String word = "(.*[^a-z0-9])?" + Pattern.quote(wanted) + "([^a-z0-9].*)?";
    return !wanted.isEmpty() && !NAME.matcher(wanted).matches() && text.matches(word)
        ? wanted
        : known(text);
  }

  private static String known(String text) {
    String found = DEFAULT;
    for (Matcher name = NAME.matcher(text); name.find(); ) {
      String word = name.group(1);
      found =
          NAMES.stream().filter(word::matches).findFirst().orElse(word).split("\\|", 2)[0]
              + (name.group(2) == null ? "" : name.group(2));
    }
    return found;
  }

  /** A name as it is in all environments: {@code web} for {@code web-prod}. */
  static String without(String name) {
    return NAME.matcher(name).replaceAll("").replaceAll("^-|-$|-(?=-)", "");
  }

  /** The lower, the more preferred: -1 for the wanted one, 0 for production, 1 for the default. */
  int rank(String environment) {
    String word = environment.replaceFirst("[-_\\d].*", "");
    return environment.equals(wanted)
        ? -1
        : (int) NAMES.stream().takeWhile(each -> !word.matches(each)).count();
  }

  boolean isWanted(String name) {
    return rank(of(name)) < 0 && !wanted.equals(DEFAULT);
  }

  Comparator<String> order() {
    return Comparator.comparing(this::rank).thenComparing(Comparator.naturalOrder());
  }

  /** Whether the files of an environment apply to the chosen one. */
  static boolean applies(String environment, String chosen) {
    return environment.equals(DEFAULT) || (chosen + "-").startsWith(environment + "-");
  }

  /** Tells the user of a choice, if there was one. */
  void report(String read, String chosen, Collection<String> all, List<String> more, Notes notes) {
    seen.addAll(all);
    List<String> others =
        all.stream()
            .filter(each -> !each.equals(chosen) && !each.equals(DEFAULT))
            .distinct()
            .sorted(order())
            .toList();
    if (!others.isEmpty() || !more.isEmpty()) {
      notes.ask(
          100,
          "Read the %s deployment (%s), and not %s"
              .formatted(chosen, read, Deployments.listing(others, more)),
          (others.isEmpty() ? "" : "--env " + others.get(0) + ", or ")
              + "name the files of another after --from");
    }
  }

  void requireWanted() {
    if (!wanted.isEmpty() && !seen.contains(wanted)) {
      throw new InitException(
          "--env %s: no such environment; the inputs have %s"
              .formatted(wanted, seen.isEmpty() ? "only one" : String.join(", ", seen)));
    }
  }
}
