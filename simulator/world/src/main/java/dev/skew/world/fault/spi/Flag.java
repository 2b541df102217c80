package dev.skew.world.fault.spi;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.SelectorText;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A flag of a command, with its parser and formatter.
 *
 * @param name the name, without the dashes
 * @param value the placeholder in help; empty for a switch
 * @param fallback the default value; null if the flag is required
 * @param help one line
 */
public record Flag<T>(
    String name,
    String value,
    Function<String, T> read,
    Function<T, String> write,
    @Nullable T fallback,
    String help) {

  private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9._-]{0,62}");
  private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,400})?");

  /** The same flag with another default; null makes it required. */
  public Flag<T> withDefault(@Nullable T other) {
    return new Flag<>(name, value, read, write, other, help);
  }

  /** The same flag, which is empty unless it is given. */
  public Flag<Optional<T>> optional(String otherHelp) {
    return new Flag<>(
        name,
        value,
        text -> Optional.of(read.apply(text)),
        given -> given.map(write).orElse(""),
        Optional.empty(),
        otherHelp);
  }

  public Flag<Optional<T>> optional() {
    return optional(help);
  }

  public boolean isSwitch() {
    return value.isEmpty();
  }

  public static Flag<Duration> duration(String name, @Nullable Duration fallback, String help) {
    return new Flag<>(name, "DURATION", Quantities::duration, Quantities::duration, fallback, help);
  }

  public static Flag<Duration> signedDuration(
      String name, @Nullable Duration fallback, String help) {
    return new Flag<>(
        name, "+-DURATION", Quantities::signedDuration, Quantities::signedDuration, fallback, help);
  }

  public static Flag<Double> rate(String name, String help) {
    return new Flag<>(name, "RATE", Quantities::rate, Quantities::rate, null, help);
  }

  /** A fraction, written as a percentage or as a number up to 1. */
  public static Flag<Double> probability(String name, @Nullable Double fallback, String help) {
    return new Flag<>(name, "FRACTION", Flag::probability, Quantities::share, fallback, help);
  }

  public static double probability(String text) {
    if (!NUMBER.matcher(text).matches()) {
      return Quantities.share(text);
    }
    double ratio = Double.parseDouble(text);
    if (ratio > 1) {
      throw new IllegalArgumentException(
          "must be in [0, 1] or a percentage such as 10%, got " + text);
    }
    return ratio;
  }

  public static Flag<Double> number(String name, @Nullable Double fallback, String help) {
    return new Flag<>(name, "NUMBER", Flag::number, Quantities::number, fallback, help);
  }

  private static double number(String text) {
    if (!NUMBER.matcher(text).matches()) {
      throw new IllegalArgumentException("must be a number such as 10 or 2.5, got " + text);
    }
    return Double.parseDouble(text);
  }

  public static Flag<Integer> count(String name, @Nullable Integer fallback, String help) {
    return new Flag<>(name, "COUNT", Flag::count, n -> Integer.toString(n), fallback, help);
  }

  private static int count(String text) {
    if (!COUNT.matcher(text).matches()) {
      throw new IllegalArgumentException("must be an integer such as 5, got " + text);
    }
    return Integer.parseInt(text);
  }

  public static Flag<Long> size(String name, @Nullable Long fallback, String help) {
    return new Flag<>(name, "SIZE", Quantities::size, Quantities::size, fallback, help);
  }

  public static Flag<Long> bandwidth(String name, String help) {
    return new Flag<>(name, "BANDWIDTH", Quantities::bandwidth, Quantities::bandwidth, null, help);
  }

  public static Flag<NodeSelector> nodes(
      String name, @Nullable NodeSelector fallback, String help) {
    return new Flag<>(name, "NODES", SelectorText::read, NodeSelector::toString, fallback, help);
  }

  /** A required flag that names exactly one node. */
  public static Flag<NodeSelector> node(String name, String value, String noun, String help) {
    return new Flag<>(
        name,
        value,
        text -> {
          NodeSelector selector = SelectorText.read(text);
          if (selector.amount() instanceof NodeSelector.Named named && named.names().size() == 1) {
            return selector;
          }
          throw new IllegalArgumentException("must be the name of one " + noun + ", got " + text);
        },
        NodeSelector::toString,
        null,
        help);
  }

  public static Flag<String> name(String name, String help) {
    return new Flag<>(name, "NAME", Flag::name, text -> text, "", help);
  }

  private static String name(String text) {
    if (!NAME.matcher(text).matches()) {
      throw new IllegalArgumentException("must be a name such as etcd or eu-west, got " + text);
    }
    return text;
  }

  public static Flag<Boolean> toggle(String name, String help) {
    return new Flag<>(name, "", text -> true, on -> "", false, help);
  }

  public static <E extends Keyword> Flag<E> choice(
      String name, E[] values, @Nullable E fallback, String help) {
    String all = String.join("|", Arrays.stream(values).map(Keyword::label).toList());
    return new Flag<>(name, all, text -> parseChoice(text, values), Keyword::label, fallback, help);
  }

  private static <E extends Keyword> E parseChoice(String text, E[] values) {
    for (E value : values) {
      if (value.label().equals(text)) {
        return value;
      }
    }
    throw new IllegalArgumentException(
        "must be one of "
            + String.join(", ", Arrays.stream(values).map(Keyword::label).toList())
            + ", got "
            + text);
  }
}
