package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a user says about a draft, which outranks all evidence: {@code NAME=KIND}, {@code
 * CALLER:CALLEE=USE} and {@code users=RATE}.
 */
public final class Corrections {

  static final String NONE = "none";
  static final String APPLICATION = "application";
  static final String ENTRY = "entry";
  static final String EXTERNAL = "external";
  static final String OPTIONAL = "optional";
  private static final String USERS = "users";
  private static final String NAME = "[a-z][a-z0-9-]{0,62}";
  private static final String NUMBER = "(?=.*[1-9])\\d{1,%d}(\\.\\d{1,3})?";
  private static final int MAX_LINES = 1_000;

  /** A correction of a call: {@code required}, {@code optional}, {@code none} or a percentage. */
  record Call(String from, String to, String use) {}

  private final Map<String, String> values = new LinkedHashMap<>();

  private Corrections() {}

  /**
   * Reads corrections. A later one replaces an earlier one of the same subject, and one without a
   * value withdraws it.
   *
   * @throws InitException for each that is invalid
   */
  public static Corrections parse(List<String> lines) {
    if (lines.size() > MAX_LINES) {
      throw new InitException(
          "more than %d corrections; edit the scenario instead".formatted(MAX_LINES));
    }
    Corrections all = new Corrections();
    List<String> problems = new ArrayList<>();
    for (String line : lines) {
      String[] parts = line.toLowerCase(Locale.ROOT).replaceAll("\\s", "").split("=", 2);
      Optional<String> problem =
          parts.length < 2
              ? Optional.of("NAME=KIND, CALLER:CALLEE=USE or users=RATE")
              : expected(parts[0], parts[1]);
      if (problem.isPresent()) {
        problems.add(
            "the correction '%s' is invalid; expected %s"
                .formatted(YamlWriter.oneLine(line, 200), problem.get()));
      } else if (parts[1].isEmpty()) {
        all.values.remove(parts[0]);
      } else {
        all.values.put(parts[0], parts[1]);
      }
    }
    if (!problems.isEmpty()) {
      throw new InitException(problems);
    }
    return all;
  }

  private static Optional<String> expected(String key, String value) {
    if (key.matches(NAME + ":" + NAME)) {
      return Optional.of("required, optional, none, or a share of the requests such as 20%")
          .filter(
              any -> !value.matches("|required|optional|none|100%|" + NUMBER.formatted(2) + "%"));
    }
    if (!key.matches(NAME)) {
      return Optional.of("a name as the draft has it, or two of them with a colon between");
    }
    boolean isRate = key.equals(USERS) && value.matches(NUMBER.formatted(6) + "/s");
    return Optional.of(
            (key.equals(USERS) ? "a rate such as 200/s, or " : "")
                + "one of "
                + String.join(", ", kinds()))
        .filter(
            any ->
                !value.isEmpty()
                    && !isRate
                    && !kinds().contains(value)
                    && product(value).isEmpty());
  }

  /** What a correction is about, such as {@code web:stock}. */
  public static String subjectOf(String line) {
    return line.toLowerCase(Locale.ROOT).replaceAll("\\s|=.*", "");
  }

  /** The values of {@code NAME=KIND}. */
  public static List<String> kinds() {
    return Stream.concat(
            Stream.of(APPLICATION, ENTRY, EXTERNAL, NONE),
            Products.dataStores().stream().map(each -> each.title().toLowerCase(Locale.ROOT)))
        .toList();
  }

  static Optional<Product> product(String kind) {
    return Products.dataStores().stream()
        .filter(each -> each.title().equalsIgnoreCase(kind))
        .findFirst()
        .or(() -> Products.byScheme(kind));
  }

  /** Each correction that holds, as it is written. */
  public List<String> lines() {
    return values.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  /** The kind of each corrected name. */
  Map<String, String> names() {
    Map<String, String> names = new LinkedHashMap<>(values);
    names
        .entrySet()
        .removeIf(each -> each.getKey().contains(":") || each.getValue().endsWith("/s"));
    return names;
  }

  List<Call> calls() {
    return values.entrySet().stream()
        .filter(each -> each.getKey().contains(":"))
        .map(
            each ->
                new Call(
                    each.getKey().replaceFirst(":.*", ""),
                    each.getKey().replaceFirst(".*:", ""),
                    each.getValue()))
        .toList();
  }

  /** The requests per second of all users. */
  Optional<Double> rate() {
    return Optional.ofNullable(values.get(USERS))
        .filter(each -> each.endsWith("/s"))
        .map(each -> Double.valueOf(each.replace("/s", "")));
  }
}
