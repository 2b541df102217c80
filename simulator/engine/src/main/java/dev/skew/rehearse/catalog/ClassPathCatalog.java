package dev.skew.rehearse.catalog;

import dev.skew.kernel.text.BundledText;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The files that indexes name below a class path directory, which cannot be listed itself. */
record ClassPathCatalog(List<Resource> files) implements Catalog {

  record Resource(String root, String path) {
    Optional<Entry> as(EntryKind kind) {
      return kind.nameOf(path).map(name -> new Entry(kind, name, root + path, true));
    }
  }

  static final String CURRENT = "/";
  static final String INDEX = "catalog.txt";

  /** Its order interleaves the systems, and is visible in lists and in rule evaluation. */
  private static final String RELEASED_INDEX = "/models/2/" + INDEX;

  /** A system outside this package is an extension. */
  private static final String BUILT_IN_SYSTEMS = "dev.skew.system.";

  private static final Map<String, Catalog> BY_ROOT = new ConcurrentHashMap<>();

  static Catalog of(String root) {
    return BY_ROOT.computeIfAbsent(root, ClassPathCatalog::read);
  }

  @Override
  public List<Entry> list(EntryKind kind) {
    return files.stream().flatMap(file -> file.as(kind).stream()).toList();
  }

  /** Models 1 and 2 have one complete index, and therefore no files of extensions. */
  private static Catalog read(String root) {
    List<Resource> complete = root.equals(CURRENT) ? List.of() : listed(root, root + INDEX);
    List<Resource> files = new ArrayList<>(complete.isEmpty() ? combined(root) : complete);
    for (String drill : index(Catalog.class, root + "course/index.txt")) {
      files.add(new Resource(root, "course/" + drill + ".yaml"));
      files.add(new Resource(root, "course/" + drill + ".sh"));
    }
    return new ClassPathCatalog(List.copyOf(files));
  }

  /** The shared files and those of each system. Those that model 2 has come first, in its order. */
  private static List<Resource> combined(String root) {
    boolean isFrozen = !root.equals(CURRENT);
    List<Resource> files =
        new ArrayList<>(listed(root, isFrozen ? root + "catalog/shared.txt" : INDEX));
    for (CatalogSource system : Plugins.of(CatalogSource.class)) {
      if (isFrozen && system.getClass().getName().startsWith(BUILT_IN_SYSTEMS)) {
        files.addAll(listed(root, root + "catalog/" + system.name() + ".txt"));
      } else {
        system.catalogFiles().forEach(path -> files.add(new Resource(CURRENT, path)));
      }
    }
    List<String> released = index(Catalog.class, RELEASED_INDEX);
    files.sort(
        Comparator.comparingInt(
            file ->
                released.contains(file.path()) ? released.indexOf(file.path()) : released.size()));
    return Plugins.unique("catalog file", files, Resource::path);
  }

  private static List<Resource> listed(String root, String index) {
    return index(Catalog.class, index).stream().map(path -> new Resource(root, path)).toList();
  }

  /** The lines of a resource, without comments; none if it does not exist. */
  static List<String> index(Class<?> owner, String resource) {
    return owner.getResource(resource) == null ? List.of() : BundledText.lines(owner, resource);
  }
}
