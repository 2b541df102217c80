package dev.skew.world.plugin;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;

/** The plugins on the class path, in an order that does not depend on the order of its entries. */
public final class Plugins {

  private static final List<Plugin> ALL = load();

  private static final ClassValue<List<Plugin>> BY_FACET =
      new ClassValue<>() {
        @Override
        protected List<Plugin> computeValue(Class<?> facet) {
          return ALL.stream().filter(facet::isInstance).toList();
        }
      };

  private Plugins() {}

  /** The plugins that implement an interface. */
  @SuppressWarnings("unchecked") // the list holds only instances of the facet
  public static <T extends Plugin> List<T> of(Class<T> facet) {
    return (List<T>) BY_FACET.get(facet);
  }

  /** The plugin of this name, if it implements the interface. */
  public static <T extends Plugin> Optional<T> named(Class<T> facet, String name) {
    return of(facet).stream().filter(plugin -> plugin.name().equals(name)).findFirst();
  }

  /**
   * Checks that no two plugins declare the same name.
   *
   * @throws ServiceConfigurationError naming the duplicate
   */
  public static <T> List<T> unique(String kind, List<T> declared, Function<T, String> name) {
    Set<String> seen = new HashSet<>();
    for (T each : declared) {
      if (!seen.add(name.apply(each))) {
        throw new ServiceConfigurationError(
            "%s \"%s\" is declared twice; rename one, or remove a system from the class path"
                .formatted(kind, name.apply(each)));
      }
    }
    return declared;
  }

  private static List<Plugin> load() {
    return unique(
        "system",
        ServiceLoader.load(Plugin.class, Plugin.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .sorted(Comparator.comparingInt(Plugin::order).thenComparing(Plugin::name))
            .toList(),
        Plugin::name);
  }
}
