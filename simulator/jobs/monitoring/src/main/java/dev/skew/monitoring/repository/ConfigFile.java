package dev.skew.monitoring.repository;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Cancellation;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.observe.alert.RuleDocument;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * A YAML document: that of a file, or one inside another, such as an entry of a ConfigMap.
 *
 * @param id the path by which a {@link Mount} refers to it
 * @param problems collects what readers reject in the text that it was parsed from
 * @param lines gives the place in the repository for a line of that text
 * @param subjects the subjects of that text
 * @param isTemplate whether that text has placeholders, which can make it invalid until they are
 *     filled in
 * @param hasOptionalBlocks whether it had conditions or loops, of which each body was kept once
 */
public record ConfigFile(
    String id,
    YamlValue root,
    Problems problems,
    IntFunction<Origin> lines,
    Set<Subject> subjects,
    boolean isTemplate,
    boolean hasOptionalBlocks) {

  private static final Fact BLOCKS_PRESENT =
      Origin.ASSUMED.says("the conditional and repeated blocks of templates are present");

  public ConfigFile(
      String id,
      YamlValue root,
      Problems problems,
      IntFunction<Origin> lines,
      Set<Subject> subjects,
      boolean isTemplate) {
    this(id, root, problems, lines, subjects, isTemplate, /* hasOptionalBlocks= */ false);
  }

  public ConfigFile {
    Cancellation.check();
  }

  /** What a reader returned, and the problems that it reported. */
  public record Reading<T>(T result, List<Problem> problems) {}

  /** What an answer that rests on this document takes for granted. */
  public List<Fact> assumptions() {
    return hasOptionalBlocks ? List.of(BLOCKS_PRESENT) : List.of();
  }

  /** A copy for a document that is generated from one that can have optional blocks. */
  ConfigFile withOptionalBlocks(boolean hasAny) {
    return new ConfigFile(id, root, problems, lines, subjects, isTemplate, hasAny);
  }

  public Origin origin() {
    return originOf(root);
  }

  public Origin originOf(YamlValue value) {
    return lines.apply(value.line());
  }

  public Origin originOf(Problem problem) {
    return lines.apply(problem.line());
  }

  /** The place of a key, or of the document if it lacks the key. */
  public Origin originAt(String... keys) {
    return part(keys).orElse(this).origin();
  }

  /** A value inside the document, as a document of its own. */
  public ConfigFile part(YamlValue value) {
    return new ConfigFile(id, value, problems, lines, subjects, isTemplate, hasOptionalBlocks);
  }

  /** Returns empty if the value is absent or null. */
  public Optional<ConfigFile> part(String... keys) {
    return Optional.ofNullable(root.at(keys)).filter(value -> !value.isEmpty()).map(this::part);
  }

  /** Returns an empty map if the value is absent or null. */
  public ConfigFile section(String... keys) {
    return part(keys).orElseGet(() -> ConfigTree.emptyMap(origin()).toFile(this));
  }

  public List<ConfigFile> items(String... keys) {
    return root.itemsAt(keys).stream().map(this::part).toList();
  }

  /** The items of a list, or whatever stands in its place. */
  public List<ConfigFile> itemsOrPlaceholder(String... keys) {
    return part(keys)
        .map(list -> list.root.isList() ? list.items() : List.of(list))
        .orElse(List.of());
  }

  /** Whether a placeholder stands for this map, or for some of its entries. */
  public boolean hasTemplatedKeys() {
    return Placeholders.areIn(text())
        || root.peekEntries().keySet().stream().anyMatch(Placeholders::areIn);
  }

  /** The entries of a map, in the order of the file. */
  public Map<String, ConfigFile> entries(String... keys) {
    Map<String, ConfigFile> entries = new LinkedHashMap<>();
    part(keys)
        .ifPresent(
            map -> map.root.peekEntries().forEach((key, value) -> entries.put(key, part(value))));
    return entries;
  }

  public String text(String... keys) {
    return root.textAt(keys);
  }

  /** The text at a key, or the fallback if the value is absent or null. */
  public String textOr(String key, String fallback) {
    return has(key) ? text(key) : fallback;
  }

  public List<String> texts(String... keys) {
    return root.itemsAt(keys).stream().map(YamlValue::textAt).toList();
  }

  /** The texts of a list, or that of whatever stands in its place. */
  public List<String> textsOrPlaceholder(String... keys) {
    return itemsOrPlaceholder(keys).stream().map(ConfigFile::text).toList();
  }

  public boolean has(String... keys) {
    return part(keys).isPresent();
  }

  /** Accepts the spellings of YAML 1.1, which Prometheus reads. */
  public boolean isTrue(String... keys) {
    return text(keys).matches("(?i)true|yes|on|y");
  }

  public boolean isFalse(String... keys) {
    return text(keys).matches("(?i)false|no|off|n");
  }

  public PartialLabels labels(String... keys) {
    PartialLabels labels = PartialLabels.of(root.at(keys));
    return isTemplate && part(keys).filter(ConfigFile::hasTemplatedKeys).isPresent()
        ? labels.opened()
        : labels;
  }

  public <T> Reading<T> readWith(Function<YamlValue, T> reader) {
    Set<Problem> earlier = Set.copyOf(problems.inOrder());
    T result = reader.apply(root);
    return new Reading<>(
        result, problems.inOrder().stream().filter(each -> !earlier.contains(each)).toList());
  }

  /** This value and all values inside it. */
  public Stream<ConfigFile> descendants() {
    Stream<ConfigFile> children = Stream.concat(entries().values().stream(), items().stream());
    return Stream.concat(Stream.of(this), children.flatMap(ConfigFile::descendants));
  }

  /** Whether any value inside it contains a text. */
  public boolean mentions(String text) {
    return descendants().anyMatch(each -> each.text().contains(text));
  }

  /** Whether any value inside it has a placeholder. */
  public boolean hasPlaceholders() {
    return descendants().anyMatch(each -> Placeholders.areIn(each.text()));
  }

  /** The first document of a text that a running server reports; empty if there is none. */
  public static Optional<ConfigFile> reported(String text, Origin server, Problems problems) {
    return YamlValue.readAll(text, RuleDocument.FILE, problems).stream()
        .findFirst()
        .map(
            root ->
                new ConfigFile(server.source(), root, problems, line -> server, Set.of(), false));
  }
}
