package dev.skew.audit.live;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Problems;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.prometheus.PrometheusFiles;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.input.HistoryException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the API of a Prometheus server reports. A compatible server need not offer every part.
 *
 * @param units the loaded rules, one unit for each group
 * @param failingRules the last error of each rule that has one, by its {@link RuleKey}
 * @param configuration the loaded prometheus.yml
 * @param alertmanagerUrls the Alertmanagers to which the server sends alerts
 */
public record RunningPrometheus(
    PrometheusServer server,
    List<RuleUnit> units,
    Map<RuleKey, String> failingRules,
    List<TargetHealth> health,
    Optional<ConfigFile> configuration,
    List<String> alertmanagerUrls) {

  private static final Pattern PROBED = Pattern.compile("[?&]target=((?:[^&%]|%\\p{XDigit}{2})++)");

  /**
   * The result of the last scrape of a target.
   *
   * @param pool the name of its scrape job, which can differ from its label {@code job}
   * @param error empty if it is up
   */
  public record TargetHealth(
      String pool, String job, Optional<Address> address, String path, Optional<String> error) {}

  public static RunningPrometheus read(PrometheusClient client) {

    Origin origin = Origin.measured(client.endpoint().toString());
    Optional<JsonNode> rules = client.state("rules");
    List<RuleUnit> units = new ArrayList<>();
    Map<RuleKey, String> failing = new LinkedHashMap<>();
    for (JsonNode group : items(rules, "groups")) {
      List<JsonNode> members = items(Optional.of(group), "rules");
      unit(group, members, origin).ifPresent(units::add);
      for (JsonNode rule : members) {
        if (rule.path("health").asText().equals("err")) {
          String error = client.endpoint().sanitize(rule.path("lastError").asText());
          unit(group, List.of(rule), origin).stream()
              .flatMap(each -> each.allRules().stream())
              .forEach(each -> failing.put(RuleKey.of(each), error));
        }
      }
    }
    List<JsonNode> targets = items(client.state("targets"), "activeTargets");
    List<TargetHealth> health =
        targets.stream()
            .filter(each -> each.path("health").asText().matches("up|down"))
            .map(each -> healthOf(each, client))
            .toList();
    Optional<ConfigFile> configuration =
        client.configuration().flatMap(data -> parse(data.path("yaml").asText(), origin));
    Optional<JsonNode> alertmanagers = client.state("alertmanagers");
    PrometheusServer server =
        new PrometheusServer(
            origin,
            new DeployedRules(units, origin),
            jobs(targets, origin),
            /* hasUnknownJobs= */ true,
            List.of(),
            alerting(alertmanagers, configuration, origin),
            Optional.empty(),
            client
                .version()
                .flatMap(text -> Version.parse(text, origin))
                .filter(each -> each.isAtLeast(2, 0)));
    return new RunningPrometheus(
        server, units, failing, health, configuration, activeUrls(alertmanagers));
  }

  private static List<String> activeUrls(Optional<JsonNode> alertmanagers) {
    return items(alertmanagers, "activeAlertmanagers").stream()
        .map(each -> each.path("url").asText())
        .distinct()
        .toList();
  }

  /** The error quotes the URL of the scrape, whose parameters can hold credentials. */
  private static TargetHealth healthOf(JsonNode target, PrometheusClient client) {
    String error = target.path("lastError").asText().replaceAll("\\?[^\\s\"]*", "");
    String url = target.path("scrapeUrl").asText();
    return new TargetHealth(
        target.path("scrapePool").asText(),
        target.path("labels").path("job").asText(),
        Address.parse(url),
        url.replaceFirst("^\\w+://[^/]*([^?]*).*", "$1"),
        target.path("health").asText().equals("up")
            ? Optional.empty()
            : Optional.of(client.endpoint().sanitize(error)));
  }

  private static List<JsonNode> items(Optional<JsonNode> data, String key) {
    List<JsonNode> items = new ArrayList<>();
    data.ifPresent(each -> each.path(key).forEach(items::add));
    return items;
  }

  /** Writes rules of a group in the format of a rule file, and reads that. */
  private static Optional<RuleUnit> unit(JsonNode group, List<JsonNode> rules, Origin origin) {
    JsonObject.Fields fields =
        json ->
            json.put("name", group.path("name").asText())
                .put("interval", duration(group.path("interval")))
                .putObjects("rules", rules, RunningPrometheus::writeRule);
    return parse(JsonText.object(json -> json.put("groups", List.of(fields))), origin)
        .map(file -> RuleUnit.read(RuleUnit.Form.LOADED, file, new RuleDocument(file.root(), "")));
  }

  private static void writeRule(JsonObject json, JsonNode rule) {
    boolean isAlert = rule.path("type").asText().equals("alerting");
    json.put(isAlert ? "alert" : "record", rule.path("name").asText())
        .put("expr", rule.path("query").asText())
        .put("labels", texts(rule.path("labels")));
    if (isAlert) {
      json.put("for", duration(rule.path("duration")))
          .put("keep_firing_for", duration(rule.path("keepFiringFor")))
          .put("annotations", texts(rule.path("annotations")));
    }
  }

  private static String duration(JsonNode seconds) {
    return Math.round(seconds.asDouble() * 1000) + "ms";
  }

  private static Map<String, String> texts(JsonNode map) {
    Map<String, String> texts = new TreeMap<>();
    map.properties().forEach(each -> texts.put(each.getKey(), each.getValue().asText()));
    return texts;
  }

  static Optional<ConfigFile> parse(String text, Origin origin) {
    Problems problems = new Problems(origin.source());
    Optional<ConfigFile> file = ConfigFile.reported(text, origin, problems);
    if (problems.count() > 0) {
      throw new HistoryException(
          "%s: cannot read its rules or configuration: %s; audit its files instead"
              .formatted(origin, problems.inOrder().get(0).message()));
    }
    return file;
  }

  private static List<ScrapeConfig> jobs(List<JsonNode> active, Origin origin) {
    Map<String, List<JsonNode>> pools =
        active.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.path("scrapePool").asText(), TreeMap::new, Collectors.toList()));
    List<ScrapeConfig> jobs = new ArrayList<>();
    pools.forEach(
        (name, members) -> {
          List<Target> targets = members.stream().map(each -> target(each, origin)).toList();
          jobs.add(
              new ScrapeConfig(
                  name,
                  origin,
                  ScrapeConfig.interval(members.get(0).path("scrapeInterval").asText()),
                  "",
                  targets,
                  Relabeling.NONE,
                  /* honorsLabels= */ false,
                  Optional.empty(),
                  Optional.empty(),
                  List.of(),
                  Conclusion.YES));
        });
    return jobs;
  }

  private static Target target(JsonNode active, Origin origin) {
    PartialLabels labels = new PartialLabels(texts(active.path("labels")), Set.of(), false);
    String url = active.path("scrapeUrl").asText();
    Optional<String> probed =
        PROBED
            .matcher(url)
            .results()
            .findFirst()
            .map(each -> URLDecoder.decode(each.group(1), StandardCharsets.UTF_8));
    return new Target(labels, Address.parse(url), probed, Optional.empty(), origin);
  }

  private static PrometheusServer.Alerting alerting(
      Optional<JsonNode> alertmanagers, Optional<ConfigFile> configuration, Origin origin) {
    PrometheusServer.Alerting configured =
        configuration.map(PrometheusFiles::alerting).orElse(PrometheusServer.Alerting.UNKNOWN);
    Conclusion hasAlertmanager =
        alertmanagers
            .map(data -> data.path("activeAlertmanagers").size())
            .map(
                count ->
                    Conclusion.of(
                        Answer.of(count > 0),
                        Doubt.UNANSWERED_QUERY,
                        origin.says("has " + Sentences.count(count, "active Alertmanager"))))
            .orElse(Conclusion.unknown(Doubt.UNANSWERED_QUERY));
    return new PrometheusServer.Alerting(
        hasAlertmanager, List.of(), configured.externalLabels(), configured.relabeling());
  }
}
