package dev.skew.monitoring.grafana;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds what keeps Grafana from starting ({@code pkg/services/provisioning}). */
final class StartRefusals {
  private static final long SCHEDULER_TICK_MILLIS = 10_000;
  private static final int MAX_UID_LENGTH = 40;

  private final Installation grafana;
  private final List<Objection> objections = new ArrayList<>();

  private StartRefusals(Installation grafana) {
    this.grafana = grafana;
  }

  static List<Objection> of(Installation grafana) {
    StartRefusals refusals = new StartRefusals(grafana);
    grafana.all("groups").forEach(refusals::checkGroup);
    grafana
        .all("contactPoints")
        .forEach(point -> point.items("receivers").forEach(refusals::checkIntegration));
    grafana.dataSourceFiles().forEach(refusals::checkDefaults);
    return refusals.objections;
  }

  private void checkGroup(ConfigFile group) {
    require(group, "a rule group", "name", "folder", "interval");
    String interval = grafana.text(group, "interval");
    boolean fitsScheduler =
        ScrapeConfig.interval(interval)
            .filter(millis -> millis % SCHEDULER_TICK_MILLIS == 0)
            .isPresent();
    if (Placeholders.isLiteral(interval) && !fitsScheduler) {
      refuse(
          group.originAt("interval"),
          "an interval that is no multiple of 10s",
          "use an interval such as 30s or 1m");
    }
    group.items("rules").forEach(this::checkRule);
  }

  private void checkRule(ConfigFile rule) {
    require(rule, "a rule", "uid", "title", "data");
    if (!rule.has("record")) {
      require(rule, "a rule", "condition");
    }
    String uid = grafana.text(rule, "uid");
    if (Placeholders.isLiteral(uid) && uid.length() > MAX_UID_LENGTH) {
      refuse(
          rule.originAt("uid"),
          "a uid of more than " + MAX_UID_LENGTH + " characters",
          "shorten it");
    }
    checkState(rule, "noDataState", List.of("NoData", "Alerting", "OK", "KeepLast"));
    checkState(rule, "execErrState", List.of("Error", "Alerting", "OK", "KeepLast"));
    rule.part("notification_settings")
        .ifPresent(settings -> require(settings, "notification_settings", "receiver"));
    for (ConfigFile node : rule.items("data")) {
      if (node.root().isMap()
          && GrafanaRules.isQuery(node.root())
          && node.text("relativeTimeRange").isEmpty()
          && node.text("relativeTimeRange", "from").matches("0?")) {
        refuse(
            node.origin(),
            "a query whose relativeTimeRange is missing or empty",
            "set relativeTimeRange: {from: 600, to: 0}");
      }
    }
  }

  private void checkState(ConfigFile rule, String key, List<String> states) {
    String state = grafana.text(rule, key).strip();
    if (Placeholders.isLiteral(state) && !states.contains(state)) {
      refuse(
          rule.originAt(key), "this value of " + key, "write one of " + String.join(", ", states));
    }
  }

  private void checkIntegration(ConfigFile integration) {
    require(integration, "a contact point", "type", "settings");
    Optional<ConfigFile> settings =
        integration.part("settings").filter(each -> each.root().isMap());
    Optional<ContactType> type = ContactType.of(integration);
    if (settings.isPresent() && type.isPresent()) {
      type.get().requiredIn(settings.get()).forEach(key -> checkSetting(settings.get(), key));
    }
  }

  /** Go's JSON decoder ignores the case of keys. */
  private void checkSetting(ConfigFile settings, String key) {
    String written =
        settings.entries().keySet().stream().filter(key::equalsIgnoreCase).findFirst().orElse(key);
    require(settings, "a contact point", written);
  }

  private void checkDefaults(ConfigFile file) {
    Set<String> organizations = new TreeSet<>();
    for (ConfigFile source : file.items("datasources")) {
      if (source.isTrue("isDefault") && !organizations.add(Installation.organizationOf(source))) {
        refuse(
            source.originAt("isDefault"),
            "a second default data source",
            "set isDefault on only one");
      }
    }
  }

  private void require(ConfigFile map, String what, String... keys) {
    if (!map.root().isMap() || map.entries().keySet().stream().anyMatch(Placeholders::areIn)) {
      return;
    }
    for (String key : keys) {
      if (map.part(key)
          .filter(value -> !value.root().isScalar() || !value.text().isEmpty())
          .isEmpty()) {
        refuse(map.origin(), what + " without " + key, "add " + key);
      } else if (!map.text(key).isEmpty() && grafana.text(map, key).isEmpty()) {
        refuse(
            map.originAt(key),
            what + " whose " + key + " is a variable that its container lacks",
            "pass the variable under environment, and write it as ${NAME}, without a default");
      }
    }
  }

  private void refuse(Origin place, String what, String fix) {
    objections.add(
        Objection.Kind.REFUSED
            .at(place, "Grafana does not start with " + what, fix)
            .against(List.of(grafana.part())));
  }
}
