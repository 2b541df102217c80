package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An installation of a Helm chart.
 *
 * @param chart the chart, without its repository; for a chart of the team, the name of its {@code
 *     Chart.yaml}
 * @param version the version of the chart, as it is written; empty if it is not stated
 * @param layers the team's values; later ones override earlier ones
 * @param provenance has a doubt if some values are not in the files
 */
public record Release(
    String chart,
    String version,
    Optional<String> name,
    Optional<String> namespace,
    Origin origin,
    List<ConfigFile> layers,
    Provenance provenance) {

  public static final String STACK = "kube-prometheus-stack";
  public static final String VICTORIA_STACK = "victoria-metrics-k8s-stack";
  public static final String PROMETHEUS = "prometheus";

  private static final Pattern PINNED_MAJOR = Pattern.compile("[v^~=]?(\\d{1,4})(\\.[\\w.*+-]*)?");

  /** Returns empty unless the version, or its range, fixes the first number. */
  public Optional<Integer> majorVersion() {
    Matcher pinned = PINNED_MAJOR.matcher(version);
    return pinned.matches() ? Optional.of(Integer.parseInt(pinned.group(1))) : Optional.empty();
  }

  /** Returns false if the version is not known. */
  public boolean isBefore(int major) {
    return majorVersion().filter(own -> own < major).isPresent();
  }

  /** A copy with values that override the earlier ones. */
  public Release plus(List<ConfigFile> more) {
    return with(Stream.concat(layers.stream(), more.stream()).toList(), provenance);
  }

  /** A copy with further values that are not known. */
  public Release lacking(Fact reason) {
    return with(
        layers,
        provenance
            .doubting(reason)
            .assuming("the Helm values that Skew cannot read change no selector, job or route"));
  }

  public Release assuming(String text) {
    return with(layers, provenance.assuming(text));
  }

  public Release named(String other) {
    return new Release(chart, version, Optional.of(other), namespace, origin, layers, provenance);
  }

  public Release ofChart(String other) {
    return new Release(other, version, name, namespace, origin, layers, provenance);
  }

  /**
   * Creates a release without values. A name or a namespace that is empty or has a placeholder is
   * unknown.
   */
  public static Release of(
      String chart, String version, String name, String namespace, Origin origin) {
    return new Release(
        chart, version, literal(name), literal(namespace), origin, List.of(), Provenance.RENDERED);
  }

  private static Optional<String> literal(String name) {
    return Optional.of(name).filter(each -> each.matches("[a-z0-9][a-z0-9.-]*"));
  }

  /** The team's values alone. */
  public ConfigFile values() {
    return layers.size() == 1 ? layers.get(0) : valuesOver(ConfigTree.emptyMap(origin));
  }

  /** The values that the templates of the chart get. */
  public ConfigFile valuesOver(ConfigTree.Mapping defaults) {
    ConfigTree.Mapping stated =
        layers.stream()
            .map(ConfigTree::mapOf)
            .reduce(ConfigTree.emptyMap(origin), ConfigTree.Mapping::mergedWith);
    return defaults
        .overriddenBy(stated)
        .toFile(origin.source(), Set.of(Subject.DEPLOYMENT), isTemplate());
  }

  /** A value as the team wrote it, in the last layer that has it. */
  public Optional<ConfigFile> stated(String... keys) {
    return layers.stream().flatMap(each -> each.part(keys).stream()).reduce((first, last) -> last);
  }

  public boolean isTemplate() {
    return layers.stream().anyMatch(ConfigFile::isTemplate);
  }

  public Release with(List<ConfigFile> otherLayers, Provenance otherProvenance) {
    return new Release(chart, version, name, namespace, origin, otherLayers, otherProvenance);
  }

  /** The release of a chart on which this one depends, and whose values are under a key. */
  public Release dependency(String otherChart, String otherVersion, String key) {
    List<ConfigFile> own = layers.stream().flatMap(each -> each.part(key).stream()).toList();
    return new Release(otherChart, otherVersion, name, namespace, origin, own, provenance);
  }
}
