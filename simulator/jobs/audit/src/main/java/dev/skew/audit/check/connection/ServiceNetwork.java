package dev.skew.audit.check.connection;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.Container;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a Compose service that keep it from the other services of its project. */
record ServiceNetwork(Container service) {
  static final String HOST = "host";
  static final String LISTEN_FLAG = "--web.listen-address";

  private static final Pattern MODE =
      Pattern.compile("host|none|bridge|(service|container):[\\w.-]+");
  private static final Pattern LOOPBACK =
      Pattern.compile("(127(\\.\\d+){3}|localhost|\\[::1]):\\d+");

  /**
   * Returns empty unless all of its Compose files agree on {@code network_mode}. Swarm ignores the
   * key.
   */
  Optional<String> mode() {
    String mode = service.definitions().get(0).text("network_mode");
    boolean mayDiffer =
        service.definitions().stream()
            .anyMatch(
                each ->
                    (each.entries().containsKey("network_mode")
                            && !each.text("network_mode").equals(mode))
                        || each.has("networks")
                        || each.has("deploy", "mode")
                        || each.has("deploy", "placement"));
    return Optional.of(mode).filter(each -> MODE.matcher(each).matches() && !mayDiffer);
  }

  /** Its {@code hostname} can also be that of the machine. */
  boolean isOnlyNameOfService(String host) {
    return !host.contains(".")
        && service.definitions().stream()
            .noneMatch(each -> each.text("hostname").equalsIgnoreCase(host));
  }

  /** Whether its own settings can give it an address for a name. */
  boolean mayResolveOtherwise(String host) {
    boolean isListed =
        service.definitions().stream()
            .flatMap(each -> each.part("extra_hosts").stream())
            .anyMatch(
                hosts ->
                    hosts.entries().containsKey(host)
                        || hosts.hasTemplatedKeys()
                        || hosts.texts().stream()
                            .map(each -> each.split("[:=]", -1)[0])
                            .anyMatch(name -> name.equals(host) || Placeholders.areIn(name)));
    return isListed
        || Stream.of("links", "external_links", "dns", "dns_search", "extends")
            .anyMatch(service::hasSetting);
  }

  /** Where it listens at a port, if no other container can connect there. */
  Optional<String> loopbackListener(String port) {
    List<String> listeners = service.options(LISTEN_FLAG);
    boolean mayDiffer =
        service.definitions().stream()
            .skip(1)
            .anyMatch(each -> each.has("command") || each.has("entrypoint"));
    boolean isConfined =
        !mayDiffer
            && service.network().filter(Container.Network::hasOwnLoopback).isPresent()
            && listeners.stream().allMatch(LOOPBACK.asMatchPredicate());
    return listeners.stream().filter(each -> isConfined && each.endsWith(":" + port)).findFirst();
  }
}
