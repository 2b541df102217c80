package dev.skew.rehearse.monitor;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.binding.Binding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The signs of a runtime, which {@code stacks.yaml} describes.
 *
 * @param healthPath empty unless its request metrics count the health checks
 * @param workers the default number of workers of the runtime
 * @param pool the default size of its connection pool; 0 for no limit
 * @param signs the strongest first
 */
public record Stack(
    String runtime,
    Optional<String> healthPath,
    int workers,
    int pool,
    List<Sign> signs,
    Sizes sizes) {

  public static final List<Stack> ALL = read();

  /** What a sign says, from the strongest to the weakest. */
  public enum Strength {
    /** The application has another kind of server, whatever else it shows. */
    EXCLUDES,
    /** Only this stack has the sign. */
    SHOWS,
    /** This is the usual stack with the sign, and is chosen as an assumption. */
    SUGGESTS,
    /** Many stacks have the sign, so none is chosen. */
    HINTS
  }

  /** Where a sign is found. */
  public enum Place {
    METRIC,
    COMMAND,
    VARIABLE,
    IMAGE
  }

  /** A pattern for the texts of one place. */
  public record Sign(Strength strength, Place place, Pattern pattern) {}

  /** The patterns whose first group finds a size in a command, or in {@code NAME=value}. */
  public record Sizes(List<Pattern> workers, List<Pattern> threads, List<Pattern> pool) {}

  /** A text that has a sign of a stack. */
  public record Match(Stack stack, Strength strength, Place place, String text) {
    /** Whether the sign suffices to choose the stack. */
    public boolean isEnough() {
      return strength == Strength.SHOWS || strength == Strength.SUGGESTS;
    }
  }

  /** Its strongest sign among the texts of one application. */
  public Optional<Match> match(Map<Place, ? extends Collection<String>> texts) {
    return signs.stream()
        .filter(sign -> texts.containsKey(sign.place))
        .flatMap(
            sign ->
                Objects.requireNonNull(texts.get(sign.place)).stream()
                    .filter(sign.pattern.asMatchPredicate())
                    .map(text -> new Match(this, sign.strength, sign.place, text)))
        .findFirst();
  }

  public Optional<Match> matchMetrics(Collection<String> names) {
    return match(Map.of(Place.METRIC, names));
  }

  /** The stack whose metrics some bindings export. */
  public static Optional<Match> ofBindings(List<Binding> bindings) {
    List<String> names = bindings.stream().map(Binding::name).toList();
    return ALL.stream()
        .flatMap(each -> each.matchMetrics(names).stream())
        .filter(Match::isEnough)
        .findFirst();
  }

  public static boolean isHealthPath(String value) {
    return ALL.stream().flatMap(each -> each.healthPath.stream()).anyMatch(value::equals);
  }

  private static List<Stack> read() {
    String file = "stacks.yaml";
    YamlTree.Kind kind = new YamlTree.Kind("a built-in file", "a list of stacks");
    YamlValue root = YamlValue.read(BundledText.read(Stack.class, file), kind, new Problems(file));
    return Objects.requireNonNull(root, file).items().stream().map(Stack::read).toList();
  }

  private static Stack read(YamlValue entry) {
    List<Sign> signs = new ArrayList<>();
    for (Strength strength : Strength.values()) {
      for (Place place : Place.values()) {
        String regex = entry.textAt(key(strength), key(place));
        if (!regex.isEmpty()) {
          signs.add(new Sign(strength, place, Pattern.compile(regex, Pattern.DOTALL)));
        }
      }
    }
    Sizes sizes =
        new Sizes(
            sizePatterns(entry, "workers"),
            sizePatterns(entry, "threads"),
            sizePatterns(entry, "pool"));
    String pool = entry.textAt("pool");
    return new Stack(
        entry.textAt("runtime"),
        Optional.of(entry.textAt("health")).filter(path -> !path.isEmpty()),
        Integer.parseInt(entry.textAt("workers")),
        pool.isEmpty() ? 0 : Integer.parseInt(pool),
        List.copyOf(signs),
        sizes);
  }

  private static List<Pattern> sizePatterns(YamlValue entry, String size) {
    return entry.itemsAt("sizes", size).stream().map(each -> Pattern.compile(each.text())).toList();
  }

  private static String key(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
