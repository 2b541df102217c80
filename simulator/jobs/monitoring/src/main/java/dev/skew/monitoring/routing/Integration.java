package dev.skew.monitoring.routing;

import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One entry of a list such as {@code webhook_configs} in a receiver.
 *
 * @param global the section with the defaults, if there is one
 */
public record Integration(
    String receiver, String list, ConfigFile settings, Optional<ConfigFile> global) {
  public static List<Integration> of(Router router) {
    return router.routing().receivers().keySet().stream()
        .flatMap(name -> router.integrationsOf(name).stream())
        .toList();
  }

  /** The integrations of a receiver in a configuration file or an AlertmanagerConfig. */
  static List<Integration> in(ConfigFile receiver, Optional<ConfigFile> global) {
    List<Integration> all = new ArrayList<>();
    for (String key : receiver.entries().keySet()) {
      for (ConfigFile settings : receiver.items(key)) {
        all.add(
            new Integration(
                receiver.text("name"), key.replace("Configs", "_configs"), settings, global));
      }
    }
    return all;
  }

  public Part part() {
    return new Part(Part.Kind.INTEGRATION, settings.origin(), receiver + " " + list);
  }

  /** The URL or the mail server to which it sends. */
  public Optional<ConfigFile> destination() {
    return switch (list) {
      case "email_configs" ->
          settings.part("smarthost").or(() -> global.flatMap(each -> each.part("smtp_smarthost")));
      case "slack_configs" ->
          settings.part("api_url").or(() -> global.flatMap(each -> each.part("slack_api_url")));
      case "pushover_configs" -> Optional.empty(); // its url is a link in the message
      default -> settings.part("url").or(() -> settings.part("webhook_url"));
    };
  }

  /** Whether a template engine or a script still has to fill in its destination. */
  public boolean hasPlaceholder() {
    return destination().filter(each -> Placeholders.areIn(each.text())).isPresent();
  }

  /** The first address or credential that still has a variable such as {@code ${TOKEN}}. */
  public Optional<ConfigFile> settingWithVariable() {
    return addressesAndCredentials()
        .filter(each -> each.text().contains("${"))
        .findFirst()
        .or(() -> destination().filter(this::isOnlyPlaceholder));
  }

  /** The settings that decide whether a notification is accepted, and who gets it. */
  public Stream<ConfigFile> addressesAndCredentials() {
    Stream<ConfigFile> credentials =
        Stream.of(
                "auth_password",
                "routing_key",
                "service_key",
                "api_key",
                "bot_token",
                "chat_id",
                "topic_arn",
                "topicARN",
                "target_arn",
                "targetARN",
                "phone_number",
                "phoneNumber",
                "room_id",
                "roomID",
                "chatID",
                "api_url",
                "apiURL",
                "to")
            .flatMap(key -> settings.part(key).stream());
    Optional<ConfigFile> password =
        global
            .filter(each -> list.equals("email_configs") && !settings.has("auth_password"))
            .flatMap(each -> each.part("smtp_auth_password"));
    return Stream.of(destination().stream(), credentials, password.stream())
        .flatMap(each -> each)
        .distinct();
  }

  /** The URL of a webhook can be a template that Alertmanager itself expands. */
  private boolean isOnlyPlaceholder(ConfigFile address) {
    String text = address.text();
    return !text.contains("://")
        && (list.equals("webhook_configs")
            ? Placeholders.hasVariables(text)
            : Placeholders.areIn(text));
  }
}
