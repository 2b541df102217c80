package dev.skew.monitoring.scrape;

import dev.skew.kernel.text.BundledYaml;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Version;
import dev.skew.observe.lint.ExporterMetrics;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An entry of {@code exporter-metrics.yaml}, which describes the fields. */
public record ExporterCatalog(
    KnownExporter exporter,
    Pattern images,
    Version firstRelease,
    Version lastRelease,
    Pattern covered,
    Pattern open,
    boolean isShared,
    Optional<Additions> additions,
    List<String> absent,
    List<Collector> collectors,
    List<FixedLabel> fixedLabels,
    SortedMap<String, Lifetime> metrics) {
  private static final List<ExporterCatalog> ALL =
      BundledYaml.beside(ExporterCatalog.class, "exporter-metrics.yaml")
          .readItems(ExporterCatalog::read);

  /** The releases that have a metric. An empty bound lies outside the releases that were read. */
  public record Lifetime(Optional<Version> since, Optional<Version> removed) {
    private static final Lifetime ALWAYS = new Lifetime(Optional.empty(), Optional.empty());

    public boolean beginsAfter(Version release) {
      return since.filter(each -> !release.isAtLeast(each.major(), each.minor())).isPresent();
    }

    public boolean endsBy(Version release) {
      return removed.filter(each -> release.isAtLeast(each.major(), each.minor())).isPresent();
    }
  }

  /** The way in which a team gives the exporter metrics of its own. */
  public record Additions(String title, String flag, Pattern setting, boolean areUsual) {}

  /** A label of a metric that has only some values. */
  public record FixedLabel(String metric, String name, List<String> values) {}

  /** A part of the exporter that a flag turns on or off. */
  public record Collector(String name, String flag, Pattern metrics, boolean isOptional) {
    public boolean isOffWith(List<String> flags) {
      boolean isOffByDefault = isOptional || flags.contains("--collector.disable-defaults");
      return flags.contains("--no-" + flag)
          || (isOffByDefault && flags.stream().noneMatch(this::isTurnedOnBy));
    }

    private boolean isTurnedOnBy(String argument) {
      return argument.replaceFirst("^--?", "").replaceFirst("=.*", "").equals(flag);
    }
  }

  private static ExporterCatalog read(YamlValue entry) {
    SortedMap<String, Lifetime> metrics = new TreeMap<>();
    for (YamlValue group : entry.itemsAt("metrics")) {
      Lifetime lifetime =
          new Lifetime(release(group.textAt("since")), release(group.textAt("removed")));
      BundledYaml.texts(group, "names").forEach(name -> metrics.put(name, lifetime));
    }
    String flag = entry.textAt("flag");
    return new ExporterCatalog(
        KnownExporter.titled(entry.textAt("exporter")),
        Pattern.compile("(.*/)?(" + entry.textAt("images") + ")"),
        release(entry.textAt("releases", "from")).orElseThrow(),
        release(entry.textAt("releases", "to")).orElseThrow(),
        Pattern.compile(entry.textAt("covers")),
        Pattern.compile(entry.textAt("open")),
        Boolean.parseBoolean(entry.textAt("shared")),
        Optional.ofNullable(entry.at("additions")).map(ExporterCatalog::readAdditions),
        BundledYaml.texts(entry, "absent"),
        entry.itemsAt("collectors").stream().map(each -> readCollector(each, flag)).toList(),
        entry.itemsAt("labels").stream().map(ExporterCatalog::readLabel).toList(),
        Collections.unmodifiableSortedMap(metrics));
  }

  private static FixedLabel readLabel(YamlValue entry) {
    return new FixedLabel(
        entry.textAt("metric"), entry.textAt("name"), BundledYaml.texts(entry, "values"));
  }

  private static Additions readAdditions(YamlValue entry) {
    return new Additions(
        entry.textAt("title"),
        entry.textAt("flag"),
        Pattern.compile(entry.textAt("setting"), Pattern.CASE_INSENSITIVE),
        Boolean.parseBoolean(entry.textAt("usual")));
  }

  private static Collector readCollector(YamlValue entry, String flag) {
    return new Collector(
        entry.textAt("name"),
        flag + "." + entry.textAt("name"),
        Pattern.compile(entry.textAt("metrics")),
        Boolean.parseBoolean(entry.textAt("optional")));
  }

  private static Optional<Version> release(String text) {
    return Version.parse(text, Origin.ASSUMED);
  }

  /** The catalog that tells whether a metric exists, or which collector it needs. */
  public static Optional<ExporterCatalog> about(String metric) {
    return ALL.stream()
        .filter(each -> each.decides(metric) || each.collectorOf(metric).isPresent())
        .findFirst();
  }

  /** Whether the exporter certainly lacks a name for which {@link #lifetimeOf} is empty. */
  public boolean decides(String metric) {
    return covered.matcher(metric).matches() && !open.matcher(metric).matches();
  }

  public Optional<Collector> collectorOf(String metric) {
    return collectors.stream().filter(each -> each.metrics.matcher(metric).matches()).findFirst();
  }

  /** All values that a label of a metric can have; none if they are not fixed. */
  public List<String> valuesOf(String metric, String label) {
    return fixedLabels.stream()
        .filter(each -> each.metric.equals(metric) && each.name.equals(label))
        .flatMap(each -> each.values.stream())
        .toList();
  }

  /** The rule linter reports the removal of the metrics that it knows. */
  public Optional<Lifetime> lifetimeOf(String metric) {
    boolean isKnown = ExporterMetrics.isKnown(metric) && !absent.contains(metric);
    return Optional.ofNullable(metrics.get(metric))
        .or(() -> isKnown ? Optional.of(Lifetime.ALWAYS) : Optional.empty());
  }

  /** The names that a release has, sorted. */
  public List<String> namesIn(Version release) {
    return Stream.concat(
            metrics.keySet().stream(),
            ExporterMetrics.CURRENT.stream().filter(each -> covered.matcher(each).matches()))
        .filter(
            name ->
                lifetimeOf(name)
                    .filter(each -> !each.beginsAfter(release) && !each.endsBy(release))
                    .isPresent())
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether an image is built from the exporter's own source, and so has its version as a tag. */
  public boolean isStock(String image) {
    return images.matcher(image.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "")).matches();
  }
}
