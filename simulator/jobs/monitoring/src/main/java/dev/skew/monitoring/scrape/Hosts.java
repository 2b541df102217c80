package dev.skew.monitoring.scrape;

import dev.skew.monitoring.repository.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the containers of a repository that an address can name. */
public final class Hosts {
  private final Map<String, List<Container>> byName = new TreeMap<>();

  public Hosts(List<Container> containers) {
    for (Container each : containers) {
      for (String name : each.network().map(Container.Network::hostNames).orElse(Set.of())) {
        byName.computeIfAbsent(name.toLowerCase(Locale.ROOT), key -> new ArrayList<>()).add(each);
      }
    }
  }

  public Set<String> names() {
    return byName.keySet();
  }

  public boolean hasPlaceholder() {
    return names().stream().anyMatch(name -> name.contains("$") || name.contains("{"));
  }

  /** The services of any Compose file that have exactly this name. */
  private List<Container> named(String host) {
    return byName.getOrDefault(host.toLowerCase(Locale.ROOT), List.of());
  }

  /**
   * The services with this name, which may be one that Compose or Swarm generates, such as {@code
   * shop-web-1} or {@code tasks.shop_web}.
   */
  public List<Container> resolve(String host) {
    String name = host.replaceFirst("^tasks\\.", "");
    if (!named(name).isEmpty()) {
      return named(name);
    }
    String unnumbered = name.replaceFirst("[-_]\\d+$", "");
    String separators = unnumbered.equals(name) ? "_" : "-_";
    for (int i = 0; i < unnumbered.length(); i++) {
      if (separators.indexOf(unnumbered.charAt(i)) >= 0
          && !named(unnumbered.substring(i + 1)).isEmpty()) {
        return named(unnumbered.substring(i + 1));
      }
    }
    return List.of();
  }

  public List<Container> of(Target target) {
    return target.address().map(address -> resolve(address.host())).orElse(List.of());
  }
}
