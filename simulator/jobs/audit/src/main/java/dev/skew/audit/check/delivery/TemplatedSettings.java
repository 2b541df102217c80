package dev.skew.audit.check.delivery;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.routing.Integration;
import dev.skew.observe.pager.IntegrationType;
import dev.skew.observe.template.ReceiverTemplate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings that an integration expands, and what it does if that fails ({@code notify}). */
record TemplatedSettings(IntegrationType type, ConfigFile settings, int release) {
  /** Default templates that no setting has as its default. */
  private static final List<String> UNUSED_DEFAULTS =
      List.of("discord.default.content", "pagerduty.default.instances", "rocketchat.default.alias");

  static Optional<TemplatedSettings> of(Integration integration, int release) {
    return Stream.of(IntegrationType.values())
        .filter(each -> plain(each.key()).equals(plain(integration.list())))
        .findFirst()
        .map(type -> new TemplatedSettings(type, integration.settings(), release));
  }

  /** The stated templates, and then the calls that stand in for absent settings. */
  List<TemplateText> texts() {
    List<String> keys = List.of(keys().split(" ", -1));
    Stream<TemplateText> stated =
        settings.entries().entrySet().stream()
            .filter(each -> keys.contains(plain(each.getKey())))
            .flatMap(each -> each.getValue().descendants())
            .filter(each -> each.text().contains("{{"))
            .map(each -> TemplateText.ofValue(each.id(), each));
    Stream<TemplateText> defaults =
        ReceiverTemplate.builtInNames(release).stream()
            .filter(this::isDefaultInUse)
            .map(
                name ->
                    new TemplateText(
                        settings.id(),
                        "{{ template \"" + name + "\" . }}",
                        line -> settings.origin()));
    return Stream.concat(stated, defaults).toList();
  }

  boolean sendsResolved() {
    return Stream.of("send_resolved", "sendResolved")
        .filter(settings::has)
        .findFirst()
        .map(settings::isTrue)
        .orElse(type.sendsResolvedByDefault());
  }

  /** Whether it ignores the error, and sends the text that it has so far. */
  boolean sendsDespiteFailure() {
    return switch (type) {
      case SLACK -> release >= 32;
      case SNS -> release < 28;
      case TELEGRAM -> release < 29;
      default -> false;
    };
  }

  private boolean isDefaultInUse(String template) {
    String prefix = type.name().toLowerCase(Locale.ROOT) + ".default.";
    if (!template.startsWith(prefix) || UNUSED_DEFAULTS.contains(template)) {
      return false;
    }
    String key = plain(template.substring(prefix.length()));
    return template.equals("email.default.subject")
        ? !settings.has("headers")
        : settings.entries().keySet().stream().noneMatch(each -> plain(each).equals(key));
  }

  private String keys() {
    return switch (type) {
      case DISCORD -> "title message content";
      case EMAIL -> "to from headers text html";
      case INCIDENTIO -> "";
      case JIRA ->
          "summary description project issuetype labels priority"
              + (release >= 30 ? " fields" : "");
      case MATTERMOST ->
          "text channel username iconurl iconemoji attachments title titlelink fields";
      case MSTEAMS, MSTEAMSV2 -> "title summary text";
      case OPSGENIE ->
          "message description source details responders tags note priority entity actions";
      case PAGERDUTY ->
          "routingkey servicekey description client clienturl source severity class component group details images links pagerdutyimageconfigs pagerdutylinkconfigs";
      case PUSHOVER -> "title message url urltitle priority device sound";
      case ROCKETCHAT ->
          "title titlelink text imageurl thumburl color fields actions channel emoji iconurl";
      case SLACK ->
          "title titlelink pretext text fallback callbackid imageurl thumburl footer color fields actions channel username iconemoji iconurl messagetext";
      case SNS -> "topicarn phonenumber targetarn message subject attributes";
      case TELEGRAM -> "message";
      case VICTOROPS ->
          "routingkey messagetype statemessage entitydisplayname monitoringtool customfields";
      case WEBEX -> "message";
      case WEBHOOK -> release >= 31 ? "url payload" : "";
      case WECHAT -> "message touser toparty totag agentid";
    };
  }

  /** A key of {@code alertmanager.yml} and its spelling in a resource have the same plain form. */
  private static String plain(String key) {
    return key.replace("_", "").toLowerCase(Locale.ROOT);
  }
}
