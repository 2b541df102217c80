package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.scenario.Scraping;
import dev.skew.setup.read.SourceFile;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes what a team's Prometheus states as the settings of a profile. */
final class ScrapeSettingsText {
  private static final long MIN_INTERVAL_MILLIS = 1_000;
  private static final long MAX_INTERVAL_MILLIS = 3_600_000;

  /** Any other value could be a URL with a secret, or be taken for a placeholder. */
  private static final Pattern PLAIN = Pattern.compile("(?!.*:.*@)[^$?\\p{Cc}]{1,200}");

  private static final Pattern OF_SECRET = Pattern.compile("(?i).*(token|secret|passw|key$).*");

  private static final List<String> OF_POD =
      List.of("instance", "namespace", "pod", "container", "node");

  private ScrapeSettingsText() {}

  /** A label that alert relabeling gives every alert counts as an external one. */
  static Map<String, Object> ofServer(PrometheusServer server) {
    Map<String, String> external = plainLabels(server.alerting().send(PartialLabels.NONE).labels());
    Map<String, Object> settings =
        Entries.of("external_labels", external.isEmpty() ? null : external);
    if (server.rules() instanceof RulePatterns patterns) {
      for (String key : List.of("scrape_interval", "evaluation_interval")) {
        String stated =
            patterns.config().has("global", key) ? patterns.config().text("global", key) : "1m";
        if (stated.matches("(\\d{1,6}h)?(\\d{1,6}m)?(\\d{1,6}s)?") && !stated.isEmpty()) {
          settings.put(key, interval(Durations.parse(stated)));
        }
      }
    }
    return settings;
  }

  private static String interval(long millis) {
    return Durations.format(Math.max(MIN_INTERVAL_MILLIS, Math.min(MAX_INTERVAL_MILLIS, millis)));
  }

  /**
   * The settings of some targets of one job, with the labels that they share.
   *
   * @param isOneMachine whether they are simulated as one target, which can then take their address
   */
  static Map<String, Object> ofTargets(
      List<Scrape> scrapes, boolean isOneMachine, boolean isInPods) {
    Scrape first = scrapes.get(0);
    Map<String, String> labels =
        plainLabels(
            scrapes.stream()
                .map(each -> each.target().labels())
                .reduce(PartialLabels::or)
                .orElseThrow());
    String job = labels.remove("job");
    if (isInPods) {
      labels.keySet().removeAll(OF_POD);
    } else if (!isOneMachine) {
      labels.remove("instance");
    }
    return Entries.of(
        "job_name",
        job,
        "source",
        job == null ? Scraping.ASSUMED : source(first.job().origin()),
        "scrape_interval",
        first.job().intervalMillis().map(ScrapeSettingsText::interval).orElse(null),
        "honor_labels",
        first.job().honorsLabels() ? true : null,
        "labels",
        labels.isEmpty() ? null : labels,
        "metric_relabel_configs",
        first.job().metricRelabeling().steps().stream()
            .flatMap(each -> each.config().stream())
            .map(ScrapeSettingsText::step)
            .toList());
  }

  /**
   * Names a place without directories or the address of a server, so that a draft is the same
   * wherever it is made.
   */
  static String source(Origin place) {
    if (place.isInFile() && SourceFile.Rendered.isName(place.source())) {
      return YamlWriter.oneLine(FileNames.last(place.source()), 200); // no file has its lines
    }
    return place.isInFile()
        ? YamlWriter.oneLine(FileNames.last(place.source()), 200) + ":" + place.line()
        : place.kind().label();
  }

  static Map<String, String> plainLabels(PartialLabels labels) {
    Map<String, String> plain = labels.knownLabels().toMap();
    plain
        .entrySet()
        .removeIf(
            each ->
                !Quotes.isLegacyLabelName(each.getKey())
                    || OF_SECRET.matcher(each.getKey()).matches()
                    || !PLAIN.matcher(each.getValue()).matches());
    return plain;
  }

  /** A relabeling step without the keys that have their default. */
  private static Object step(RelabelConfig step) {
    Map<String, Object> fields = fields(step);
    fields.entrySet().removeAll(fields(RelabelConfig.DEFAULT).entrySet());
    return fields;
  }

  private static Map<String, Object> fields(RelabelConfig step) {
    Map<String, Object> fields =
        Entries.of(
            "action",
            step.action().name().toLowerCase(Locale.ROOT),
            "source_labels",
            step.sourceLabels(),
            "target_label",
            step.targetLabel(),
            "modulus",
            step.action() == RelabelConfig.Action.HASHMOD ? step.modulus() : null);
    fields.put("separator", step.separator());
    fields.put("regex", step.regex().pattern());
    fields.put("replacement", step.replacement());
    return fields;
  }
}
