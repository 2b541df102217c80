package dev.skew.monitoring.grafana;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.observe.pager.IntegrationType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The types of contact points that have a counterpart in Alertmanager. Others count as webhooks.
 */
enum ContactType {
  DISCORD,
  EMAIL,
  JIRA,
  OPSGENIE,
  PAGERDUTY,
  PUSHOVER,
  SLACK,
  SNS,
  TEAMS,
  TELEGRAM,
  VICTOROPS,
  WEBEX,
  WEBHOOK;

  /** The names of all types that Grafana 12 has. */
  static List<String> allNames() {
    return Stream.concat(
            Stream.of(values()).map(each -> each.name().toLowerCase(Locale.ROOT)),
            Stream.of(
                "dingding",
                "googlechat",
                "kafka",
                "line",
                "mqtt",
                "oncall",
                "prometheus-alertmanager",
                "sensugo",
                "threema",
                "wecom"))
        .toList();
  }

  static Optional<ContactType> of(ConfigFile integration) {
    return Stream.of(values())
        .filter(each -> each.name().equalsIgnoreCase(integration.text("type")))
        .findFirst();
  }

  /** Its key in a receiver of Alertmanager. */
  String list() {
    return (this == TEAMS ? IntegrationType.MSTEAMS : IntegrationType.valueOf(name())).key();
  }

  /** Some settings without which Grafana refuses it. */
  List<String> requiredIn(ConfigFile settings) {
    return switch (this) {
      case DISCORD, TEAMS, VICTOROPS, WEBHOOK -> List.of("url");
      case EMAIL -> List.of("addresses");
      case OPSGENIE -> List.of("apiKey");
      case PAGERDUTY -> List.of("integrationKey");
      case SLACK ->
          settings.has("token") && !settings.has("url") ? List.of("recipient") : List.of("url");
      case PUSHOVER -> List.of("userKey", "apiToken");
      case TELEGRAM -> List.of("bottoken", "chatid");
      case JIRA, SNS, WEBEX -> List.of();
    };
  }
}
