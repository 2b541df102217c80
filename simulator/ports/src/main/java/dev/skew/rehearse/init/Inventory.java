package dev.skew.rehearse.init;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The components of a system, and the routes to them from outside. */
public final class Inventory {

  private static final Pattern HOST = Pattern.compile("Host(?:\\(.|:)([\\w.-]+)");
  private static final Pattern PATH = Pattern.compile("Path(?:Prefix)?(?:\\(.|:)(/[\\w./-]*)");
  private static final Pattern CLUSTER_DOMAIN = Pattern.compile("\\.svc(\\.[a-z0-9.-]*)?$");

  /**
   * A public host and path that lead to a component.
   *
   * @param host empty for any
   * @param backend a host name in the namespace
   * @param name the name of the object that defines it, as its metrics have it; may be empty
   * @param controller a key that is equal for the routes that one proxy serves, such as their
   *     ingress class
   */
  public record Route(
      String host,
      String path,
      String backend,
      String namespace,
      boolean hasTls,
      String name,
      String controller,
      Optional<SourceLine> source) {
    public Route(String host, String path, String backend, String namespace, boolean hasTls) {
      this(host, path, backend, namespace, hasTls, "", "", Optional.empty());
    }

    public Route statedAt(SourceLine line) {
      return new Route(host, path, backend, namespace, hasTls, name, controller, Optional.of(line));
    }

    /** Reads the rule of a Traefik router. */
    public static Route ofTraefik(String rule, String backend, String namespace, boolean hasTls) {
      return new Route(first(HOST, rule), first(PATH, rule), backend, namespace, hasTls);
    }

    private static String first(Pattern pattern, String text) {
      return pattern.matcher(text).results().map(each -> each.group(1)).findFirst().orElse("");
    }
  }

  /** The hosts among which a proxy in a namespace balances the same requests. */
  public record ServerGroup(List<String> hosts, String namespace) {}

  /** The Compose project that deploys the components. */
  public record Compose(String project, List<ComposeEntry> services) {}

  /**
   * A service of a Compose project.
   *
   * @param containerName empty if Compose numbers its containers
   */
  public record ComposeEntry(Component component, String containerName) {}

  private final List<Component> components = new ArrayList<>();
  private final List<ServerGroup> groups = new ArrayList<>();
  private final Map<String, List<Component>> byHost = new HashMap<>(); // never iterated
  private final Map<String, String> aliases = new HashMap<>(); // never iterated
  private final List<Route> routes = new ArrayList<>();
  private boolean hasDockerRestarts;
  private Optional<Compose> compose = Optional.empty();

  public void add(Component component) {
    components.add(component);
    for (String host : component.listener().hosts()) {
      byHost.computeIfAbsent(host, key -> new ArrayList<>()).add(component);
    }
  }

  public void add(Route route) {
    routes.add(route);
  }

  public void add(ServerGroup group) {
    groups.add(group);
  }

  public List<ServerGroup> serverGroups() {
    return groups;
  }

  /** Puts one component in the place of the first of some others, and removes the rest. */
  public void replace(List<Component> members, Component whole) {
    reset(
        components.stream().map(each -> members.contains(each) ? whole : each).distinct().toList());
  }

  /** Adds a component, or completes the one of the same name that a platform runs. */
  public void merge(Component component) {
    String name = component.name().replace('_', '-');
    Optional<Component> same =
        components.stream()
            .filter(each -> each.container().isPresent())
            .filter(each -> each.name().equals(name) || each.listener().hosts().contains(name))
            .findFirst();
    same.ifPresent(
        old -> {
          components.remove(old);
          old.listener().hosts().forEach(host -> named(host).remove(old));
        });
    add(same.map(old -> old.with(component)).orElse(component));
  }

  public void replaceSettings(Function<Component, List<Setting>> settings) {
    reset(components.stream().map(each -> each.withSettings(settings.apply(each))).toList());
  }

  private void reset(List<Component> changed) {
    components.clear();
    byHost.clear();
    changed.forEach(this::add);
  }

  /** Records that a Compose file gives a component a restart policy. */
  public void addDockerRestart() {
    hasDockerRestarts = true;
  }

  public boolean hasDockerRestarts() {
    return hasDockerRestarts;
  }

  public void setCompose(Compose project) {
    compose = Optional.of(project);
  }

  public Optional<Compose> compose() {
    return compose;
  }

  /** Makes a host name stand for another. */
  public void alias(String host, String target) {
    aliases.put(host, target);
  }

  /** The host for which a name is an alias, or else the name. */
  public String canonical(String host) {
    return aliases.getOrDefault(isInternal(host) ? host.split("\\.", -1)[0] : host, host);
  }

  public List<Component> components() {
    return components;
  }

  public List<Route> routes() {
    return routes;
  }

  /** Whether a name can only belong to the system's own network. */
  public static boolean isInternal(String host) {
    return !host.contains(".") || CLUSTER_DOMAIN.matcher(host).find();
  }

  /** The components behind {@code [instance.]name[.namespace[.svc.domain]]}, for a caller. */
  public List<Component> resolve(String host, String namespace) {
    List<Component> local = in(host, namespace, /* orUnspecified= */ true);
    if (!local.isEmpty() || !host.contains(".")) {
      return local.isEmpty() && namespace.isEmpty() ? List.copyOf(named(host)) : local;
    }
    String[] labels = CLUSTER_DOMAIN.matcher(host).replaceFirst("").split("\\.", -1);
    int last = labels.length - 1;
    if (last < 1 || last > 2) {
      return List.of();
    }
    boolean isInternal = isInternal(host) || labels[last].equals("default");
    List<Component> found = in(labels[last - 1], labels[last], isInternal);
    return found.isEmpty() && last == 1 && labels[0].matches(".*-\\d+")
        ? in(labels[1], namespace, /* orUnspecified= */ true)
        : found;
  }

  /** A component without a namespace may be installed in any. */
  private List<Component> in(String host, String namespace, boolean orUnspecified) {
    return named(host).stream()
        .filter(
            each ->
                each.namespace().equals(namespace) || (orUnspecified && each.namespace().isEmpty()))
        .toList();
  }

  private List<Component> named(String host) {
    return byHost.getOrDefault(host, new ArrayList<>());
  }
}
