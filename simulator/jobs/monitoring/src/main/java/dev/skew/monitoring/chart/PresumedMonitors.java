package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.GitOpsSource;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Presumes the monitors of charts and operators that Skew does not know, from the settings that ask
 * for them.
 */
final class PresumedMonitors {
  private static final Pattern SWITCH =
      Pattern.compile("(?i)(?:enable|create)?(service|pod|)Monitors?(?:Enabled)?");
  private static final List<String> LABEL_KEYS = List.of("labels", "extraLabels", "selector");

  private PresumedMonitors() {}

  /** The place in the values that turns a monitor on or off. */
  private record Switch(String kind, ConfigFile settings, boolean isOn) {}

  /**
   * The monitors of a custom resource with a setting such as {@code monitoring.enablePodMonitor}.
   */
  static List<Manifest> ofResource(Manifest resource, Overlays overlays) {
    ConfigFile file = resource.file();
    String group = file.text("apiVersion").split("/", 2)[0];
    if (!group.contains(".")
        || file.subjects().contains(Subject.RULES)
        || !GitOpsSource.in(file.root()).isEmpty()
        || overlays.isPatch(resource)) {
      return List.of();
    }
    // The name of an operator is in its domain, as in postgresql.cnpg.io.
    String program = group.substring(0, group.lastIndexOf('.')).replace('.', '-');
    Rendering out =
        new Rendering(
            Release.of(
                program,
                "",
                resource.name(),
                overlays.namespaceOf(resource).orElse(""),
                file.origin()));
    file.part("spec").ifPresent(spec -> addRequested(out, spec));
    return out.manifests();
  }

  static void addRequested(Rendering out, ConfigFile values) {
    ConventionalChart chart = new ConventionalChart(out, out.release().chart(), values);
    switchesIn(values).stream()
        .filter(Switch::isOn)
        .forEach(each -> add(chart, each.kind, new MonitorSettings(each.settings)));
  }

  private static List<Switch> switchesIn(ConfigFile values) {
    List<Switch> switches = new ArrayList<>();
    if (values.isFalse("enabled")) {
      return switches;
    }
    values
        .entries()
        .forEach(
            (key, value) -> {
              Matcher name = SWITCH.matcher(key);
              if (name.matches()) {
                switches.add(
                    new Switch(
                        name.group(1).equalsIgnoreCase("pod") ? "PodMonitor" : "ServiceMonitor",
                        value,
                        isOn(value)));
              } else {
                switches.addAll(switchesIn(value));
              }
            });
    return switches;
  }

  /** Some charts take a map of monitors, each with its endpoints. */
  private static boolean isOn(ConfigFile setting) {
    return setting.isTrue()
        || Stream.of("enabled", "enable", "create").anyMatch(setting::isTrue)
        || setting.entries().values().stream()
            .anyMatch(each -> each.has("endpoints") && !each.isFalse("enabled"));
  }

  static void add(ConventionalChart chart, String kind, MonitorSettings settings) {
    Rendering out = chart.out();
    ConfigFile stated = settings.values();
    Mapping labels =
        LABEL_KEYS.stream()
            .map(key -> Values.map(stated, key))
            .reduce(out.map(), Mapping::mergedWith)
            .without("matchLabels");
    Mapping endpoint =
        Values.pick(stated, List.of("interval", "honorLabels", "relabelings", "metricRelabelings"));
    Mapping monitor =
        chart
            .monitor(kind, settings, List.of(endpoint))
            .mergedWith(out.map().with("metadata", out.map().with("labels", labels)));
    out.add(
        new Mapping(monitor.entries(), stated.origin()),
        Provenance.STATED
            .as(Provenance.Kind.PRESUMED)
            .doubting(stated.origin().says("asks for a monitor whose template Skew has not read"))
            .assuming(
                "a chart or an operator that is asked for a monitor creates one that finds its pods"));
  }
}
