package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.rules.GroupLists;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Presumes the PrometheusRules of a chart that Skew does not know, from the values that ask for
 * them and list their rules.
 */
record PresumedRules(Rendering out) {

  private static final Pattern RESOURCE_KEY = Pattern.compile("(?i)prometheus\\w*(rule|alert)s?");
  private static final Pattern RULES_KEY = Pattern.compile("(?i)\\w*(rule|alert)s?");
  private static final Pattern MONITOR_KEY = Pattern.compile("(?i)(service|pod)monitors?");
  private static final List<String> LABEL_KEYS =
      List.of("labels", "additionalLabels", "extraLabels", "selector");

  void addRequested(ConfigFile values) {
    if (values.isFalse("enabled")) {
      return;
    }
    values
        .entries()
        .forEach(
            (key, value) -> {
              if (isOn(value) && meansResource(key, values)) {
                add(value);
              } else {
                addRequested(value);
              }
            });
  }

  private static boolean isOn(ConfigFile settings) {
    return Stream.of("enabled", "enable", "create").anyMatch(settings::isTrue);
  }

  /** A key such as {@code rules} can also be for Loki, unless a monitor is set up beside it. */
  private static boolean meansResource(String key, ConfigFile parent) {
    return RESOURCE_KEY.matcher(key).matches()
        || (RULES_KEY.matcher(key).matches()
            && parent.entries().keySet().stream().anyMatch(MONITOR_KEY.asMatchPredicate()));
  }

  private void add(ConfigFile settings) {
    Mapping labels =
        LABEL_KEYS.stream()
            .map(key -> Values.map(settings, key))
            .reduce(out.map(), Mapping::mergedWith);
    Mapping resource =
        out.object(
            "PrometheusRule",
            out.releaseName(),
            Values.text(settings, "namespace").or(out.release()::namespace),
            labels);
    Provenance provenance =
        Provenance.STATED
            .doubting(
                settings.origin().says("asks for a PrometheusRule, which may get further labels"))
            .assuming(
                "a chart that is asked for a PrometheusRule deploys the listed rules unchanged");
    settings.entries().values().stream()
        .flatMap(value -> GroupLists.asRuleFile(value).stream())
        .forEach(
            file -> out.addStated(resource.with("spec", ConfigTree.of(file)), file, provenance));
  }
}
