package dev.skew.observe.pager;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The integrations of Alertmanager, with their {@code send_resolved} defaults. */
public enum IntegrationType {
  DISCORD(true, "webhook_url"),
  EMAIL(false, "to", "from", "smarthost"),
  INCIDENTIO(true, "url"),
  JIRA(true, "api_url", "project", "issue_type"),
  MATTERMOST(true, "webhook_url"),
  MSTEAMS(true, "webhook_url"),
  MSTEAMSV2(true, "webhook_url"),
  OPSGENIE(true, "api_key"),
  PAGERDUTY(true, "routing_key|service_key"),
  PUSHOVER(true, "user_key", "token"),
  ROCKETCHAT(false, "token", "token_id"),
  SLACK(false, "api_url|app_token"),
  SNS(true, "topic_arn|target_arn|phone_number"),
  TELEGRAM(true, "bot_token", "chat_id"),
  VICTOROPS(true, "api_key", "routing_key"),
  WEBEX(true, "room_id"),
  WEBHOOK(true, "url"),
  WECHAT(false, "api_secret", "corp_id");

  private final boolean sendsResolved;

  @SuppressWarnings("ImmutableEnumChecker") // unmodifiable lists
  private final List<List<String>> required;

  IntegrationType(boolean sendsResolved, String... required) {
    this.sendsResolved = sendsResolved;
    this.required = Stream.of(required).map(each -> List.of(each.split("\\|"))).toList();
  }

  /** The key in a receiver. */
  public String key() {
    return name().toLowerCase(Locale.ROOT) + "_configs";
  }

  public boolean sendsResolvedByDefault() {
    return sendsResolved;
  }

  /** The required settings, each as a list of alternatives. */
  public List<List<String>> required() {
    return required;
  }

  /** The key under {@code global} that provides the default of a setting. */
  public String globalKey(String setting) {
    if (this == WECHAT && setting.startsWith("corp_id")) {
      return "wechat_api_corp_id";
    }
    return (this == EMAIL ? "smtp" : name().toLowerCase(Locale.ROOT)) + "_" + setting;
  }
}
