package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the variables of the roles in the collection {@code prometheus.prometheus}, and of their
 * predecessors from cloudalchemy, into the files that those roles write.
 */
public final class AnsibleRoles {
  public static final String RULE_FILES = "prometheus_alert_rules_files";
  static final String JOBS = "prometheus_scrape_configs";
  static final String ALERTMANAGERS = "prometheus_alertmanager_config";
  static final String ROUTE = "alertmanager_route";
  static final String RECEIVERS = "alertmanager_receivers";
  private static final String RULES = "prometheus_alert_rules";
  public static final String RULE_FILE = "ansible_managed.rules";
  private static final String CONFIGURATION = "prometheus.yml";
  private static final String UNKNOWN = "__ANSIBLE_VARIABLE__";
  private static final List<String> DEFAULT_PATTERNS =
      List.of("prometheus/rules/*.rules", "prometheus/rules/*.yml", "prometheus/rules/*.yaml");

  private static final Pattern VARIABLES_FILE =
      Pattern.compile("(^|/)((group_|host_)?vars|defaults)/");
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?m)^ *+(prometheus_(scrape_config|alert|global|external_labels|remote_read)"
              + "|alertmanager_(route|receivers|inhibit_rules|time_intervals|smtp|\\w+_api_))\\w*+:");

  /** The maps that set variables: files of variables, plays and inventories. */
  private final List<ConfigFile> scopes = new ArrayList<>();

  AnsibleRoles() {}

  /** Whether a role writes a configuration, whose {@code rule_files} are then the files to copy. */
  public static boolean writes(ConfigFile config) {
    return config.id().equals(config.origin().source() + "/" + CONFIGURATION);
  }

  static boolean hasVariables(String text) {
    return (text.contains("prometheus_") || text.contains("alertmanager_"))
        && VARIABLE.matcher(text).find();
  }

  /** The configurations that a team's own role writes from a single variable. */
  static List<ConfigFile> wholeFilesIn(ConfigFile variables) {
    if (!VARIABLES_FILE.matcher(variables.id()).find()) {
      return List.of();
    }
    return variables.entries().entrySet().stream()
        .filter(each -> each.getKey().matches("(prometheus|alertmanager)_\\w+"))
        .map(Map.Entry::getValue)
        .flatMap(
            value ->
                value.root().isMap()
                    ? Stream.of(value)
                    : Repository.parse(value, value.text()).stream())
        .filter(file -> file.has("scrape_configs") || (file.has("route") && file.has("receivers")))
        .map(file -> file.withOptionalBlocks(variables.hasOptionalBlocks()))
        .toList();
  }

  void collect(ConfigFile document) {
    document
        .descendants()
        .filter(each -> each.entries().keySet().stream().anyMatch(key -> hasVariables(key + ":")))
        .forEach(scopes::add);
  }

  /**
   * Adds the generated files to the documents, in place of the templates of a copied role. A team
   * whose template has settings of its own does not use these roles.
   */
  void expand(List<ConfigFile> documents) {
    List<ConfigFile> servers = setting(JOBS).isEmpty() ? setting(ALERTMANAGERS) : setting(JOBS);
    List<ConfigFile> templates =
        documents.stream().filter(each -> each.id().contains("templates/")).toList();
    if (!servers.isEmpty() && templates.stream().noneMatch(AnsibleRoles::isOwnConfiguration)) {
      documents.removeAll(templates.stream().filter(each -> each.has("scrape_configs")).toList());
      servers.forEach(scope -> documents.add(configuration(scope)));
    }
    if (!setting(ROUTE).isEmpty()
        && templates.stream().noneMatch(each -> each.has("route", "receiver"))) {
      documents.removeAll(templates.stream().filter(each -> each.has("route")).toList());
      setting(ROUTE).forEach(scope -> documents.add(routing(scope)));
    }
    List<String> withRules =
        scopes.stream().filter(AnsibleRoles::hasRules).map(ConfigFile::id).toList();
    documents.removeIf(each -> withRules.contains(each.id()));
    setting(RULES).stream()
        .filter(AnsibleRoles::hasRules)
        .forEach(scope -> documents.add(rules(scope)));
  }

  private static boolean hasRules(ConfigFile scope) {
    return scope.items(RULES).stream().anyMatch(rule -> rule.has("expr"));
  }

  private static boolean isOwnConfiguration(ConfigFile template) {
    return template.subjects().contains(Subject.PROMETHEUS)
        && Stream.concat(
                template.items("scrape_configs").stream(),
                template.items("alerting", "alertmanagers").stream())
            .anyMatch(each -> each.root().isMap());
  }

  /** The scopes that set a variable. The defaults of a role count only if nothing else does. */
  private List<ConfigFile> setting(String variable) {
    List<ConfigFile> all = scopes.stream().filter(each -> each.has(variable)).toList();
    List<ConfigFile> own = all.stream().filter(each -> !each.id().contains("defaults/")).toList();
    return own.isEmpty() ? all.stream().filter(each -> isFilled(each, variable)).toList() : own;
  }

  private static boolean isFilled(ConfigFile scope, String variable) {
    return scope.part(variable).stream()
        .flatMap(ConfigFile::descendants)
        .anyMatch(each -> !each.text().isEmpty());
  }

  private Optional<ConfigFile> value(ConfigFile scope, String variable) {
    List<ConfigFile> near = FileNames.nearest(scope.id(), setting(variable), ConfigFile::id);
    return near.contains(scope)
        ? scope.part(variable)
        : near.stream().findFirst().flatMap(each -> each.part(variable));
  }

  /** An inventory outside the repository can set a variable. */
  private ConfigTree valueOrUnknown(ConfigFile scope, String variable) {
    return value(scope, variable)
        .map(ConfigTree::of)
        .orElse(ConfigTree.text(UNKNOWN, scope.origin()));
  }

  private ConfigFile configuration(ConfigFile scope) {
    ConfigTree.Mapping empty = ConfigTree.emptyMap(scope.originAt(JOBS));
    ConfigTree.Mapping global =
        value(scope, "prometheus_global")
            .map(
                each -> each.root().isMap() ? ConfigTree.mapOf(each) : empty.with(UNKNOWN, UNKNOWN))
            .orElse(empty.with("scrape_interval", "15s"))
            .with("external_labels", empty.with("environment", UNKNOWN))
            .withCopy("external_labels", value(scope, "prometheus_external_labels"));
    ConfigTree.Mapping alerting =
        empty
            .with("alertmanagers", valueOrUnknown(scope, ALERTMANAGERS))
            .withCopy("alert_relabel_configs", value(scope, "prometheus_alert_relabel_configs"));
    ConfigTree.Mapping config =
        empty
            .with("global", global)
            .with("rule_files", ruleFiles(scope))
            .with("alerting", alerting)
            .withCopy("remote_read", value(scope, "prometheus_remote_read"))
            .withCopy("scrape_config_files", value(scope, "prometheus_scrape_config_files"))
            .with("scrape_configs", jobs(scope));
    return file(config, scope, CONFIGURATION, Subject.PROMETHEUS);
  }

  private ConfigTree ruleFiles(ConfigFile scope) {
    Optional<ConfigFile> stated = value(scope, RULE_FILES);
    Origin origin = stated.map(ConfigFile::origin).orElse(scope.originAt(JOBS));
    List<String> patterns =
        new ArrayList<>(stated.map(ConfigFile::textsOrPlaceholder).orElse(DEFAULT_PATTERNS));
    if (scopes.stream().anyMatch(AnsibleRoles::hasRules)) {
      patterns.add(RULE_FILE);
    }
    return new ConfigTree.Sequence(
        patterns.stream().<ConfigTree>map(each -> ConfigTree.text(each, origin)).toList(), origin);
  }

  /** An expression is taken to join the lists of jobs beside it, and perhaps others. */
  private ConfigTree jobs(ConfigFile scope) {
    ConfigTree stated = valueOrUnknown(scope, JOBS);
    if (scope.text(JOBS).isEmpty()) {
      return stated;
    }
    Stream<ConfigTree> beside =
        scope.entries().values().stream()
            .flatMap(each -> each.items().stream())
            .filter(each -> each.has("job_name"))
            .map(ConfigTree::of);
    return new ConfigTree.Sequence(
        Stream.concat(beside, Stream.of(ConfigTree.text(UNKNOWN, stated.origin()))).toList(),
        stated.origin());
  }

  private ConfigFile routing(ConfigFile scope) {
    ConfigTree.Mapping empty = ConfigTree.emptyMap(scope.originAt(ROUTE));
    // Credentials are often in a vault.
    ConfigTree.Mapping global = empty.with("smtp_from", UNKNOWN).with("smtp_smarthost", UNKNOWN);
    for (String key : List.of("slack_api_url", "opsgenie_api_key", "victorops_api_key")) {
      global = global.with(key, valueOrUnknown(scope, "alertmanager_" + key));
    }
    for (Map.Entry<String, ConfigFile> smtp :
        value(scope, "alertmanager_smtp").map(ConfigFile::entries).orElse(Map.of()).entrySet()) {
      global = global.with("smtp_" + smtp.getKey(), ConfigTree.of(smtp.getValue()));
    }
    ConfigTree route = valueOrUnknown(scope, ROUTE);
    if (route instanceof ConfigTree.Mapping root) {
      route = root.withCopy("routes", value(scope, "alertmanager_child_routes"));
    }
    ConfigTree.Mapping config =
        empty
            .with("global", global)
            .withTexts("templates", List.of("/etc/alertmanager/templates/*.tmpl"))
            .with("route", route)
            .with("receivers", valueOrUnknown(scope, RECEIVERS))
            .withCopy("inhibit_rules", value(scope, "alertmanager_inhibit_rules"))
            .withCopy("time_intervals", value(scope, "alertmanager_time_intervals"));
    return file(config, scope, "alertmanager.yml", Subject.ROUTING);
  }

  private static ConfigFile rules(ConfigFile scope) {
    ConfigTree.Mapping empty = ConfigTree.emptyMap(scope.originAt(RULES));
    ConfigTree group =
        empty.with("name", "ansible managed alert rules").withCopy("rules", scope.part(RULES));
    return file(empty.with("groups", List.of(group)), scope, RULE_FILE, Subject.RULES);
  }

  private static ConfigFile file(ConfigTree tree, ConfigFile scope, String name, Subject subject) {
    return tree.toFile(scope.id() + "/" + name, Set.of(subject), /* isTemplate= */ true)
        .withOptionalBlocks(scope.hasOptionalBlocks() || !scope.text(JOBS).isEmpty());
  }
}
