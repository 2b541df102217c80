package dev.skew.rehearse.catalog;

import dev.skew.kernel.text.BundledText;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The files that indexes name below a class path directory, which cannot be listed itself. */
record ClassPathCatalog(String root, List<String> paths) implements Catalog {

  static final String CURRENT = "/";
  static final String INDEX = "catalog.txt";

  /** Its order interleaves the systems, and is visible in lists and in rule evaluation. */
  private static final String RELEASED_INDEX = "/models/2/" + INDEX;

  private static final Map<String, Catalog> BY_ROOT = new ConcurrentHashMap<>();

  static Catalog of(String root) {
    return BY_ROOT.computeIfAbsent(root, ClassPathCatalog::read);
  }

  @Override
  public List<Entry> list(EntryKind kind) {
    return paths.stream()
        .flatMap(
            path ->
                kind.nameOf(path).map(name -> new Entry(kind, name, root + path, true)).stream())
        .toList();
  }

  private static Catalog read(String root) {
    List<String> paths =
        new ArrayList<>(root.equals(CURRENT) ? currentPaths() : index(Catalog.class, root + INDEX));
    for (String drill : index(Catalog.class, root + "course/index.txt")) {
      paths.addAll(List.of("course/" + drill + ".yaml", "course/" + drill + ".sh"));
    }
    return new ClassPathCatalog(root, List.copyOf(paths));
  }

  /** The shared files and those of each system. Released files come first and keep their order. */
  private static List<String> currentPaths() {
    List<String> paths = new ArrayList<>(index(Catalog.class, INDEX));
    Plugins.of(CatalogSource.class).forEach(system -> paths.addAll(system.catalogFiles()));
    List<String> released = index(Catalog.class, RELEASED_INDEX);
    paths.sort(
        Comparator.comparingInt(
            path -> released.contains(path) ? released.indexOf(path) : released.size()));
    return Plugins.unique("catalog file", paths, path -> path);
  }

  /** The lines of a resource, without comments; none if it does not exist. */
  static List<String> index(Class<?> owner, String resource) {
    return owner.getResource(resource) == null ? List.of() : BundledText.lines(owner, resource);
  }
}
