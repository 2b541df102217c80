package dev.skew.setup.read;

import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.setup.question.Weights;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
  private static final String PATH = "(?is).*(/.*|\\.ya?ml)";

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

  /** The environment as the user wrote it. */
  private final Optional<String> given;

  private Optional<String> wanted;

  /** The path of a deployment that the user has given instead, as a {@link #keyOf key}. */
  private final Optional<String> picked;

  private boolean isPickFound;

  /** The paths of the deployments in the inputs, for a message. */
  private final Set<String> deployments = new TreeSet<>();

  /** The environments that only the layout shows, by the paths of their directories. */
  private final Map<String, String> ofDirectories = new TreeMap<>();

  private final Set<String> seen = new TreeSet<>();

  /** Takes the name of an environment, or the path of a Compose file or a directory. */
  Environments(Optional<String> wanted) {
    this.picked = wanted.filter(each -> each.matches(PATH)).map(Environments::keyOf);
    this.given = wanted.filter(any -> picked.isEmpty()).map(name -> name.toLowerCase(Locale.ROOT));
    this.wanted = given.map(name -> NAME.matcher(name).matches() ? lastNameIn(name) : name);
  }

  /** A path as a correction spells it, followed by a slash. The searched directory is empty. */
  private static String keyOf(String path) {
    return (path.toLowerCase(Locale.ROOT).replaceAll("\\s", "") + "/")
        .replaceAll("/+", "/")
        .replaceFirst("^(\\.?/)+", "");
  }

  /** Whether the user has chosen neither an environment nor a deployment. */
  boolean isOpen() {
    return given.isEmpty() && picked.isEmpty();
  }

  /** Whether the user has chosen the deployment at exactly this path. */
  boolean isPicked(String path) {
    return picked.equals(Optional.of(keyOf(path)));
  }

  /** Whether a file is, or lies below, the path that the user has chosen. */
  boolean isInPicked(SourceFile file) {
    return picked.filter(keyOf(file.path())::startsWith).isPresent();
  }

  /** Records the paths that the user could choose, and whether the chosen one deploys anything. */
  void offer(Collection<String> paths, boolean hasPicked) {
    deployments.addAll(paths);
    isPickFound |= hasPicked;
  }

  /**
   * Takes directories for separate environments if they lie side by side and deploy the same
   * applications, and one of them is named after an environment. So {@code dev-blue} beside {@code
   * production} is one, whatever its suffix and the names above it are, but {@code dev-portal} with
   * its own application is not.
   */
  void learn(List<Part> parts) {
    Map<String, Set<String>> applications = new TreeMap<>();
    for (Part part : parts) {
      String path = part.file().path().toLowerCase(Locale.ROOT);
      for (int end = path.indexOf('/');
          end > 0 && !part.applications().isEmpty();
          end = path.indexOf('/', end + 1)) {
        applications
            .computeIfAbsent(path.substring(0, end), any -> new HashSet<>())
            .addAll(part.applications());
      }
    }
    applications.forEach(
        (directory, own) ->
            applications.forEach(
                (other, theirs) -> {
                  if (areRivals(directory, other) && mostlyShare(own, theirs)) {
                    separate(directory, other);
                  }
                }));
    if (given.filter(ofDirectories::containsValue).isPresent()) {
      wanted = given;
    } else if (parts.stream().noneMatch(each -> rank(of(each.file().path())) == WANTED_RANK)) {
      // A request for staging still means staging-a and staging-b, if there is no other.
      ofDirectories.keySet().removeIf(each -> wanted.equals(Optional.of(lastNameIn(each + "/"))));
    }
  }

  private static boolean areRivals(String directory, String other) {
    return !directory.equals(other)
        && FileNames.directory(directory).equals(FileNames.directory(other))
        && Stream.of(directory, other).anyMatch(each -> wordIn(FileNames.last(each)).isPresent());
  }

  static boolean mostlyShare(Collection<String> first, Collection<String> second) {
    return 2 * first.stream().filter(second::contains).count()
        > Math.min(first.size(), second.size());
  }

  /** Names the environment of a directory, unless its name already tells it from its rival. */
  private void separate(String directory, String rival) {
    String name = FileNames.last(directory);
    String seenAs = lastNameIn(directory + "/");
    boolean isConfused = seenAs.equals(lastNameIn(rival + "/"));
    if (wordIn(name).isPresent()) {
      if (isConfused || lastNameIn(name).equals(DEFAULT)) {
        ofDirectories.put(directory, name);
      }
    } else if (isConfused && !seenAs.equals(DEFAULT)) {
      ofDirectories.put(directory, seenAs + "-" + name);
    }
  }

  /** The first word of a name that is an environment, in its usual spelling. */
  private static Optional<String> wordIn(String name) {
    return Stream.of(name.replaceAll("(pre|non)-(?=prod)", "$1").split("[^a-z]+"))
        .map(Environments::usualSpelling)
        .filter(word -> !word.equals(DEFAULT) && rankOfWord(word) < SPELLINGS.size())
        .findFirst();
  }

  private static int rankOfWord(String word) {
    return (int) SPELLINGS.stream().takeWhile(each -> !each.contains(word)).count();
  }

  /**
   * The environment of a path or a namespace. Any word, such as blue, is one if the user asks for
   * it.
   */
  String of(String path) {
    String text = path.toLowerCase(Locale.ROOT);
    return wanted
        .filter(name -> !NAME.matcher(name).matches() && hasWord(text, name))
        .or(() -> ofDirectory(text))
        .orElseGet(() -> lastNameIn(text));
  }

  /**
   * The environment of the innermost directory that has one, unless a name below it says otherwise.
   */
  private Optional<String> ofDirectory(String path) {
    return ofDirectories.entrySet().stream()
        .filter(each -> path.startsWith(each.getKey() + "/"))
        .reduce((outer, inner) -> inner)
        .filter(
            each -> applies(lastNameIn(path.substring(each.getKey().length())), each.getValue()))
        .map(Map.Entry::getValue);
  }

  private static boolean hasWord(String text, String word) {
    return text.matches("(.*[^a-z0-9])?" + Pattern.quote(word) + "([^a-z0-9].*)?");
  }

  /**
   * The last environment that a text names, in its usual spelling, with any number or region:
   * {@code production-eu} for {@code prod-eu}.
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
    return wanted.equals(Optional.of(environment))
        ? WANTED_RANK
        : rankOfWord(wordIn(environment).orElse(environment));
  }

  boolean isWanted(String name) {
    return rank(of(name)) == WANTED_RANK && !of(name).equals(DEFAULT);
  }

  /** Of the same rank, an exact name comes before one with further words. */
  Comparator<String> order() {
    return Comparator.comparing(this::rank)
        .thenComparing(each -> !wordIn(each).equals(Optional.of(each)))
        .thenComparing(each -> rankOfWord(each) == SPELLINGS.size())
        .thenComparing(Comparator.naturalOrder());
  }

  /**
   * Whether the files of an environment apply to the chosen one, as production to production-eu.
   */
  static boolean applies(String environment, String chosen) {
    return environment.equals(DEFAULT)
        || (chosen + "-").startsWith(environment + "-")
        || wordIn(chosen).equals(Optional.of(environment));
  }

  /**
   * Tells the user of a choice, if there was one, and asks if several could be production.
   *
   * @param read the files and directories that were read
   * @param alternatives the files that deploy the same system in another way
   * @param rivals the paths of the deployments that no name tells apart, the one that was read
   *     first
   */
  void report(
      List<String> read,
      String chosen,
      Collection<String> all,
      List<String> alternatives,
      List<String> rivals,
      Notes notes) {
    seen.addAll(all);
    List<String> others = othersThan(chosen, all);
    List<String> skipped = Stream.concat(others.stream(), alternatives.stream()).toList();
    List<String> productions =
        Stream.concat(Stream.of(chosen), others.stream())
            .filter(each -> rank(each) == PRODUCTION_RANK)
            .toList();
    List<String> answers =
        productions.size() > 1
            ? Stream.concat(productions.stream(), rivals.stream().skip(1)).toList()
            : rivals;
    String topic =
        "Read the %s deployment%s, and not %s"
            .formatted(chosen, read.isEmpty() ? "" : " (" + listing(read) + ")", listing(skipped));
    if (isOpen() && answers.size() > 1 && rank(chosen) <= DEFAULT_RANK) {
      notes.ask(
          Weights.SEVERAL_PRODUCTIONS,
          topic,
          options(answers),
          new Decision(
              Decision.Kind.ENVIRONMENT,
              "env",
              "Which environment is production?",
              answers.stream().map(each -> Decision.Choice.of(each, "env=" + each)).toList()));
    } else if (picked.isEmpty() && rivals.size() > 1) {
      notes.ask(Weights.CHOSEN_DEPLOYMENT, topic, options(rivals));
    } else if (isOpen() && !skipped.isEmpty()) {
      notes.ask(
          Weights.CHOSEN_DEPLOYMENT,
          topic,
          (others.isEmpty() ? "" : "--env " + others.get(0) + ", or ")
              + "name the files of another after --from");
    } else if (!skipped.isEmpty()) {
      notes.assume(topic);
    }
  }

  /** The further named environments among some, the nearest to production first. */
  List<String> othersThan(String chosen, Collection<String> all) {
    return all.stream()
        .filter(each -> !each.equals(chosen) && !each.equals(DEFAULT))
        .distinct()
        .sorted(order())
        .toList();
  }

  private static String options(List<String> answers) {
    return answers.stream().map(each -> "--env " + each).collect(Collectors.joining(", or "));
  }

  private static String listing(List<String> names) {
    return Listing.of(names.stream().distinct().toList(), MAX_LISTED);
  }

  /** Refuses an environment that was in none of the reported choices. */
  void requireWanted() {
    if (picked.isPresent() && !isPickFound) {
      throw new InitException(
          "--env %s: no such deployment below the searched directories; the inputs have %s"
              .formatted(
                  picked.get().replaceFirst("(?<=ml)/$", ""),
                  deployments.isEmpty() ? "only one" : listing(List.copyOf(deployments))));
    }
    if (wanted.isPresent() && !seen.contains(wanted.get())) {
      throw new InitException(
          "--env %s: no such environment; the inputs have %s"
              .formatted(wanted.get(), seen.isEmpty() ? "only one" : String.join(", ", seen)));
    }
  }
}
