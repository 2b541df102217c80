package dev.skew.monitoring.grafana;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds what keeps Grafana from starting ({@code pkg/services/provisioning}). */
final class StartRefusals {
  private static final long SCHEDULER_TICK_MILLIS = 10_000;
  private static final int MAX_UID_LENGTH = 40;
  private static final int MAX_TITLE_LENGTH = 190;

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
    checkUid(rule);
    String title = grafana.text(rule, "title");
    if (Placeholders.isLiteral(title) && title.length() > MAX_TITLE_LENGTH) {
      refuse(
          rule.originAt("title"),
          "a title of more than " + MAX_TITLE_LENGTH + " characters",
          "shorten it");
    }
    checkDurations(rule, "for", "keepFiringFor");
    checkDurations(
        rule.section("notification_settings"), "group_wait", "group_interval", "repeat_interval");
    checkState(rule, "noDataState", List.of("NoData", "Alerting", "OK", "KeepLast"));
    checkState(rule, "execErrState", List.of("Error", "Alerting", "OK", "KeepLast"));
    rule.part("notification_settings")
        .ifPresent(settings -> require(settings, "notification_settings", "receiver"));
    rule.items("data").stream()
        .filter(node -> node.root().isMap() && GrafanaRules.isQuery(node.root()))
        .forEach(this::checkTimeRange);
  }

  private void checkUid(ConfigFile entry) {
    String uid = grafana.text(entry, "uid");
    if (!Placeholders.isLiteral(uid)) {
      return;
    }
    if (uid.length() > MAX_UID_LENGTH) {
      refuse(
          entry.originAt("uid"),
          "a uid of more than " + MAX_UID_LENGTH + " characters",
          "shorten it");
    } else if (!uid.matches("[\\w$-]+")) {
      refuse(
          entry.originAt("uid"), "the characters of this uid", "use only letters, digits, - and _");
    }
  }

  private void checkDurations(ConfigFile map, String... keys) {
    for (String key : keys) {
      String text = grafana.text(map, key);
      if (Placeholders.isLiteral(text)
          && !text.contains("$")
          && !text.matches("(0+[a-z]*)+")
          && ScrapeConfig.interval(text).isEmpty()) {
        refuse(map.originAt(key), "this value of " + key, "write a duration such as 30s or 1h30m");
      }
    }
  }

  /** Both ends count seconds back from the evaluation. */
  private void checkTimeRange(ConfigFile query) {
    String from = query.text("relativeTimeRange", "from");
    String to = query.text("relativeTimeRange", "to");
    String fix = "set relativeTimeRange: {from: 600, to: 0}";
    if (query.text("relativeTimeRange").isEmpty() && from.matches("0?")) {
      refuse(query.origin(), "a query whose relativeTimeRange is missing or empty", fix);
    } else if (from.matches("-?\\d{1,15}")
        && to.matches("-?\\d{1,15}")
        && Long.parseLong(from) <= Long.parseLong(to)) {
      refuse(
          query.originAt("relativeTimeRange"),
          "a relativeTimeRange whose from does not exceed its to",
          fix);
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
    checkUid(integration);
    checkType(integration);
    Optional<ConfigFile> settings =
        integration.part("settings").filter(each -> each.root().isMap());
    Optional<ContactType> type = ContactType.of(integration);
    if (settings.isPresent() && type.isPresent()) {
      type.get().requiredIn(settings.get()).forEach(key -> checkSetting(settings.get(), key));
    }
  }

  /** A newer Grafana can have further types, so only a misspelling is certain. */
  private void checkType(ConfigFile integration) {
    String type = grafana.text(integration, "type").toLowerCase(Locale.ROOT);
    List<String> known = ContactType.allNames();
    if (!Placeholders.isLiteral(type) || known.contains(type)) {
      return;
    }
    Origin place = integration.originAt("type");
    Optional<String> meant =
        known.stream()
            .filter(
                each ->
                    each.equals(type.replaceAll("[-_ ]", ""))
                        || Spellings.isMisspelling(each, type))
            .findFirst();
    objections.add(
        meant
            .map(name -> refusal(place, "the contact point type " + type, "write " + name))
            .orElseGet(
                () ->
                    Objection.Kind.UNINTERPRETED_KEY
                        .at(
                            place,
                            "Skew does not know the contact point type " + type,
                            "check its name; Grafana does not start with a type that it lacks")
                        .against(List.of(grafana.part()))));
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
    objections.add(refusal(place, what, fix));
  }

  private Objection refusal(Origin place, String what, String fix) {
    return Objection.Kind.REFUSED
        .at(place, "Grafana does not start with " + what, fix)
        .against(List.of(grafana.part()));
  }
}
