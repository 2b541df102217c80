package dev.skew.rehearse.init;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.text.BundledText;
import dev.skew.world.plugin.Plugins;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The products of all systems, followed by the shared ones. */
public final class Products {

  static final String FILE = "products.txt";

  private static final List<Product> ALL =
      Stream.concat(
              Plugins.of(InitSupport.class).stream().map(InitSupport::products),
              Stream.of(BundledText.read(Products.class, FILE)))
          .flatMap(Products::parse)
          .toList();

  private Products() {}

  public static List<Product> dataStores() {
    return ALL.stream().filter(each -> each.kind().holdsData()).toList();
  }

  public static Optional<Product> byImage(String image) {
    String repository = image.toLowerCase(Locale.ROOT).replaceFirst("(:[^/@]*)?(@.*)?$", "");
    return find(
        each ->
            each.images().matcher(repository).matches()
                || (each.kind().holdsData() && each.title().equalsIgnoreCase(image)));
  }

  public static Optional<Product> byName(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replace('_', '-');
    return find(each -> each.names().matcher(plain).matches());
  }

  /** The first product that one of the words of a host or a variable names. */
  public static Optional<Product> byWord(String text) {
    return allByWord(text).findFirst();
  }

  public static Stream<Product> allByWord(String text) {
    List<String> words = List.of(text.toLowerCase(Locale.ROOT).split("[^a-z0-9]+"));
    return ALL.stream().filter(each -> words.stream().anyMatch(each.names().asMatchPredicate()));
  }

  public static Optional<Product> byScheme(String scheme) {
    return find(each -> each.schemes().contains(scheme));
  }

  public static Optional<Product> byPort(int port) {
    return find(each -> each.ports().contains(Integer.toString(port)));
  }

  public static Optional<Product> bySystem(String name) {
    return find(each -> each.kind() == Product.Kind.SIMULATED && each.system().equals(name));
  }

  public static Optional<Product> byVariables(List<String> names) {
    return find(each -> each.variables().stream().anyMatch(names::contains));
  }

  public static Optional<Product> byMetric(String name) {
    return find(each -> each.metrics().stream().anyMatch(name::startsWith));
  }

  private static Optional<Product> find(Predicate<Product> test) {
    return ALL.stream().filter(test).findFirst();
  }

  private static Stream<Product> parse(String text) {
    return text.replaceAll("(?m)^#.*$", "")
        .replaceAll(",\\R +", ",")
        .replaceAll("\\R +", " ")
        .lines()
        .filter(line -> !line.isBlank())
        .map(line -> product(List.of(line.split(" +"))));
  }

  private static Product product(List<String> words) {
    Map<String, List<String>> fields = new HashMap<>(); // never iterated
    for (String word : words.subList(2, words.size())) {
      String[] parts = word.split("=", 2);
      check(
          parts[0].matches("system|images|names|schemes|ports|variables|metrics"),
          "invalid field %s",
          word);
      fields.put(parts[0], List.of(parts[1].split(",")));
    }
    List<String> images = fields.getOrDefault("images", List.of());
    return new Product(
        Product.Kind.valueOf(words.get(0).toUpperCase(Locale.ROOT)),
        words.get(1),
        fields.getOrDefault("system", words.subList(1, 2)).get(0),
        pattern(images),
        pattern(fields.getOrDefault("names", images)),
        fields.getOrDefault("schemes", List.of()),
        fields.getOrDefault("ports", List.of()),
        fields.getOrDefault("variables", List.of()),
        fields.getOrDefault("metrics", List.of()));
  }

  private static Pattern pattern(List<String> globs) {
    return Pattern.compile(
        globs.isEmpty()
            ? "(?!)"
            : globs.stream()
                .map(glob -> Pattern.quote(glob).replace("*", "\\E[^/]{0,63}\\Q"))
                .collect(Collectors.joining("|", "(?:.*/)?(?:", ")")));
  }
}
