package dev.skew.monitoring.chart;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the values that kube-prometheus-stack ignores, because their keys are misspelled or
 * misplaced.
 */
final class StackKeys {
  /**
   * A map in the values.
   *
   * @param keys the keys that concern wiring; the chart has many more
   * @param misplaced keys that belong to another map
   */
  private record Section(List<String> path, List<String> keys, List<String> misplaced) {}

  private static final List<String> SELECTORS =
      StackPrometheus.SELECTED_KINDS.stream()
          .flatMap(
              kind ->
                  Stream.of(
                      kind + "Selector",
                      kind + "NamespaceSelector",
                      kind + "SelectorNilUsesHelmValues"))
          .toList();
  private static final List<String> RULES =
      List.of("additionalPrometheusRulesMap", "additionalPrometheusRules");
  private static final List<String> MONITORS =
      List.of("additionalServiceMonitors", "additionalPodMonitors");

  private static final List<Section> SECTIONS =
      List.of(
          new Section(
              List.of(),
              join(List.of(RULES), "prometheus", "alertmanager", "defaultRules"),
              join(
                  List.of(MONITORS, SELECTORS, StackPrometheus.PLAIN_LISTS),
                  "prometheusSpec",
                  "alertmanagerSpec")),
          new Section(
              List.of("prometheus"),
              join(List.of(MONITORS), "enabled", "prometheusSpec"),
              join(List.of(RULES, SELECTORS, StackPrometheus.PLAIN_LISTS))),
          new Section(
              List.of("prometheus", "prometheusSpec"),
              join(
                  List.of(SELECTORS, StackPrometheus.PLAIN_LISTS, StackPrometheus.COPIED_KEYS),
                  "alertingEndpoints"),
              join(List.of(RULES, MONITORS))),
          new Section(
              List.of("alertmanager"),
              List.of("enabled", "config", "templateFiles", "alertmanagerSpec"),
              List.of(
                  "configSecret", "useExistingSecret", "alertmanagerConfigSelector", "receivers")),
          new Section(
              List.of("alertmanager", "alertmanagerSpec"),
              join(
                  List.of(StackAlertmanager.COPIED_KEYS),
                  "useExistingSecret",
                  "alertmanagerConfigSelector",
                  "alertmanagerConfigNamespaceSelector"),
              List.of("config")));

  private StackKeys() {}

  private static List<String> join(List<List<String>> lists, String... more) {
    return Stream.concat(lists.stream().flatMap(List::stream), Stream.of(more)).toList();
  }

  /** The objections stop no part, because the rendered objects already lack the settings. */
  static List<Objection> check(Release release) {
    ConfigFile values = release.values();
    List<Objection> objections = new ArrayList<>();
    for (Section section : SECTIONS) {
      values
          .entries(section.path.toArray(String[]::new))
          .forEach(
              (key, value) ->
                  fixFor(key, section)
                      .ifPresent(
                          fix ->
                              objections.add(
                                  ignored(value, "does not know the key " + key + " here", fix))));
    }
    Values.given(values, "alertmanager", "stringConfig")
        .filter(each -> !values.isTrue("alertmanager", "tplConfig"))
        .ifPresent(
            each ->
                objections.add(
                    ignored(
                        each, "ignores stringConfig without tplConfig", "add tplConfig: true")));
    Values.given(values, "additionalPrometheusRules")
        .filter(each -> Values.given(values, "additionalPrometheusRulesMap").isPresent())
        .ifPresent(
            each ->
                objections.add(
                    ignored(
                        each,
                        "ignores this list beside additionalPrometheusRulesMap",
                        "move the rules to the map")));
    return objections;
  }

  private static Objection ignored(ConfigFile value, String reaction, String fix) {
    return Objection.Kind.IGNORED_KEY.at(value.origin(), Release.STACK + " " + reaction, fix);
  }

  private static Optional<String> fixFor(String key, Section section) {
    if (section.misplaced.contains(key)) {
      return Optional.of("check its name and its indentation");
    }
    return section.keys.stream()
        .filter(each -> !section.keys.contains(key) && Spellings.isMisspelling(key, each))
        .findFirst()
        .map(meant -> "write " + meant);
  }
}
