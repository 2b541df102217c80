package dev.skew.monitoring.grafana;

import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.routing.Alertmanager;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.routing.RouterReader;
import dev.skew.observe.promql.Quotes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles contact points, policies and mute timings into the keys of {@code alertmanager.yml}. */
final class PolicyTree {
  /** The contact point of the default policy. Its address is only an example. */
  private static final String DEFAULT_RECEIVER = "grafana-default-email";

  private static final List<String> INTERVAL_KEYS =
      List.of("mute_time_intervals", "active_time_intervals");
  private static final List<String> COPIED_KEYS =
      List.of(
          "group_by",
          "group_wait",
          "group_interval",
          "repeat_interval",
          "continue",
          "match",
          "match_re",
          "mute_time_intervals",
          "active_time_intervals");
  private static final List<String> OTHER_KEYS =
      List.of("orgId", "receiver", "matchers", "object_matchers", "routes", "provenance");
  private static final Fact SENDS_MAIL =
      Origin.ASSUMED.says("Grafana has an SMTP server for its email contact points");

  private final Installation grafana;
  private final List<ProvisioningDefect> defects;
  private final Map<String, Mapping> receivers = new LinkedHashMap<>();
  private final Map<String, Mapping> intervals = new LinkedHashMap<>();
  private final List<Objection> unknownKeys = new ArrayList<>();

  PolicyTree(Installation grafana, List<ProvisioningDefect> defects) {
    this.grafana = grafana;
    this.defects = defects;
  }

  /** Each organization has a tree of its own, which this does not follow. */
  Alertmanager compile(DirectRoutes direct, RouterReader reader, List<Objection> objections) {
    List<ConfigFile> policies = grafana.all("policies");
    long organizations =
        Stream.concat(policies.stream(), grafana.all("groups").stream())
            .map(Installation::organizationOf)
            .distinct()
            .count();
    if (organizations > 1) {
      return Alertmanager.UNKNOWN;
    }
    grafana.all("contactPoints").stream()
        .collect(
            Collectors.groupingBy(
                point -> grafana.text(point, "name"), LinkedHashMap::new, Collectors.toList()))
        .forEach((name, points) -> receivers.put(name, receiver(name, points)));
    for (ConfigFile timing : grafana.all("muteTimes")) {
      intervals.put(
          timing.text("name"),
          named(timing.text("name"), timing.origin())
              .withCopy("time_intervals", timing.part("time_intervals")));
    }
    boolean hasOwnDefault = receivers.containsKey(DEFAULT_RECEIVER);
    // A later policy replaces the whole tree.
    Mapping root = root(policies.stream().reduce((first, last) -> last), direct);
    Alertmanager tree =
        reader.unchecked(
            ConfigTree.emptyMap(root.origin())
                .with("route", root)
                .with("receivers", List.copyOf(receivers.values()))
                .with("time_intervals", List.copyOf(intervals.values()))
                .toFile(grafana.alerting().get(0)));
    unknownKeys.forEach(each -> objections.add(each.against(List.of(tree.part()))));
    List<Integration> mail =
        tree.router().stream()
            .flatMap(router -> Integration.of(router).stream())
            .filter(each -> each.list().equals(ContactType.EMAIL.list()))
            .toList();
    mail.forEach(each -> checkMail(each, hasOwnDefault));
    return mail.isEmpty() || grafana.sendsMail() != Answer.UNKNOWN
        ? tree
        : new Alertmanager(tree.part(), tree.router(), tree.isInUse().because(List.of(SENDS_MAIL)));
  }

  private Mapping root(Optional<ConfigFile> policy, DirectRoutes direct) {
    List<Mapping> children = new ArrayList<>();
    direct
        .entries()
        .forEach(
            each ->
                children.add(
                    route(each.settings()).withTexts("matchers", List.of(each.matcher()))));
    if (policy.isEmpty()) {
      requireReceiver(DEFAULT_RECEIVER, grafana.origin());
      return ConfigTree.emptyMap(grafana.origin())
          .with("receiver", DEFAULT_RECEIVER)
          .with("routes", children);
    }
    children.addAll(childrenOf(policy.get()));
    return route(policy.get()).with("routes", children).without("continue");
  }

  private List<Mapping> childrenOf(ConfigFile policy) {
    return policy.items("routes").stream()
        .map(each -> route(each).with("routes", childrenOf(each)))
        .toList();
  }

  /** Converts a policy to a route, without its children. */
  private Mapping route(ConfigFile policy) {
    Mapping route = ConfigTree.emptyMap(policy.origin());
    for (String key : policy.entries().keySet()) {
      if (COPIED_KEYS.contains(key)) {
        route = route.withCopy(key, policy.part(key));
      } else if (!OTHER_KEYS.contains(key)) {
        unknownKeys.add(
            Objection.Kind.UNINTERPRETED_KEY.at(
                policy.originAt(key),
                "Skew does not know the key " + key + " in a notification policy",
                "check its name and its indentation; Grafana ignores a key that it does not have"));
      }
    }
    String receiver = grafana.text(policy, "receiver");
    if (!receiver.isEmpty()) {
      requireReceiver(receiver, policy.originAt("receiver"));
      route = route.with("receiver", receiver);
    }
    INTERVAL_KEYS.forEach(key -> policy.items(key).forEach(this::requireInterval));
    return route.with(
        "matchers",
        Stream.concat(
                policy.items("matchers").stream().map(ConfigTree::of),
                policy.items("object_matchers").stream().map(this::matcher))
            .toList());
  }

  /** Anything but a name, an operator and a value is left for the reader of the tree to reject. */
  private ConfigTree matcher(ConfigFile triple) {
    List<String> parts = triple.texts();
    if (parts.size() != 3) {
      return ConfigTree.of(triple);
    }
    String name =
        Quotes.isLegacyLabelName(parts.get(0)) ? parts.get(0) : Quotes.quote(parts.get(0));
    return ConfigTree.text(
        name + parts.get(1) + Quotes.quote(grafana.environment().expand(parts.get(2))),
        triple.origin());
  }

  private Mapping receiver(String name, List<ConfigFile> points) {
    Map<ContactType, List<Mapping>> byType = new EnumMap<>(ContactType.class);
    for (ConfigFile integration :
        points.stream().flatMap(each -> each.items("receivers").stream()).toList()) {
      ContactType type = ContactType.of(integration).orElse(ContactType.WEBHOOK);
      byType.computeIfAbsent(type, key -> new ArrayList<>()).add(destination(integration, type));
    }
    Mapping receiver = named(name, points.get(0).origin());
    for (Map.Entry<ContactType, List<Mapping>> entry : byType.entrySet()) {
      receiver = receiver.with(entry.getKey().list(), entry.getValue());
    }
    return receiver;
  }

  private Mapping destination(ConfigFile integration, ContactType type) {
    Mapping settings = ConfigTree.emptyMap(integration.origin());
    String url = grafana.text(integration, "settings", "url");
    String key =
        switch (type) {
          case SLACK -> "api_url";
          case DISCORD, TEAMS -> "webhook_url";
          default -> "url";
        };
    return url.isEmpty()
        ? settings
        : settings.with(key, ConfigTree.text(url, integration.originAt("settings", "url")));
  }

  private void requireReceiver(String name, Origin use) {
    if (!receivers.containsKey(name)) {
      boolean isDefault = name.equals(DEFAULT_RECEIVER);
      ContactType type = isDefault ? ContactType.EMAIL : ContactType.WEBHOOK;
      receivers.put(name, named(name, use).with(type.list(), List.of(ConfigTree.emptyMap(use))));
      if (!isDefault) {
        addMissing("contact point", name, "contactPoints", use);
      }
    }
  }

  private void requireInterval(ConfigFile use) {
    if (intervals.putIfAbsent(use.text(), named(use.text(), use.origin())) == null) {
      addMissing("mute timing", use.text(), "muteTimes", use.origin());
    }
  }

  /** A team that provisions none of a kind evidently keeps them elsewhere. */
  private void addMissing(String kind, String name, String key, Origin use) {
    List<String> names = grafana.all(key).stream().map(each -> each.text("name")).toList();
    boolean isOpen =
        names.isEmpty() || Placeholders.areIn(name) || names.stream().anyMatch(Placeholders::areIn);
    Conclusion isReal =
        isOpen
            ? Conclusion.unknown(Doubt.OUTSIDE_SETTINGS)
            : grafana
                .hasNothingElse()
                .because(
                    List.of(
                        grafana
                            .all(key)
                            .get(0)
                            .origin()
                            .says("the names are " + Listing.of(names, 6))));
    defects.add(
        ProvisioningDefect.ofPart(
            grafana.part(),
            use,
            "no file provisions the %s %s, without which Grafana does not start"
                .formatted(kind, Quotes.quote(name)),
            "correct the name, or add it under " + key,
            isReal));
  }

  private void checkMail(Integration mail, boolean hasOwnDefault) {
    Origin place = mail.settings().origin();
    if (mail.receiver().equals(DEFAULT_RECEIVER) && !hasOwnDefault) {
      boolean mayUseUi =
          grafana.all("contactPoints").isEmpty()
              && !grafana.hasNothingElse().assumptions().isEmpty();
      Conclusion isReal =
          mayUseUi
              ? Conclusion.unknown(
                  Doubt.OUTSIDE_SETTINGS, grafana.origin().says("keeps what is set through the UI"))
              : grafana.hasNothingElse();
      defects.add(
          ProvisioningDefect.ofPart(
              mail.part(),
              place,
              "alerts end at Grafana's default contact point, which reaches nobody",
              "provision a contact point, and name it under policies",
              isReal));
    } else if (grafana.sendsMail() == Answer.NO) {
      defects.add(
          ProvisioningDefect.ofPart(
              mail.part(),
              place,
              "Grafana cannot send email, because SMTP is not enabled",
              "set GF_SMTP_ENABLED=true and GF_SMTP_HOST",
              Conclusion.yes(grafana.origin().says("does not enable SMTP"))));
    }
  }

  private static Mapping named(String name, Origin origin) {
    return ConfigTree.emptyMap(origin).with("name", name);
  }
}
