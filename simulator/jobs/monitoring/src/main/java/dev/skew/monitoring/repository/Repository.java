package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.runs.input.BadInputException;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parsed files of a repository, for all of its environments.
 *
 * @param files the files, by name
 * @param documents the documents that are not manifests, including the files inside other files
 * @param skipped the tests and examples that concern monitoring
 */
public record Repository(
    SortedMap<String, RepositoryFile> files,
    List<ConfigFile> documents,
    List<Manifest> manifests,
    List<UnreadFile> unread,
    List<String> skipped,
    List<Release> releases,
    Links links) {

  /** Before its releases are found. */
  public Repository(
      SortedMap<String, RepositoryFile> files,
      List<ConfigFile> documents,
      List<Manifest> manifests,
      List<UnreadFile> unread,
      List<String> skipped) {
    this(files, documents, manifests, unread, skipped, List.of(), new Links(files.values()));
  }

  /** The {@link ConfigFile#id} of an entry of a Secret or a ConfigMap. */
  public static String entryId(String object, String key) {
    return Mount.volume(object) + "/" + key;
  }

  /**
   * The documents in an entry of a Secret or a ConfigMap. Of several objects with the name, the
   * nearest to a place counts.
   */
  public List<ConfigFile> entry(String object, String key, Origin near) {
    return new DataEntries(this).read(object, key, near);
  }

  public Repository with(List<ConfigFile> otherDocuments, List<Manifest> otherManifests) {
    return new Repository(files, otherDocuments, otherManifests, unread, skipped, releases, links);
  }

  public Repository withReleases(List<Release> found) {
    return new Repository(files, documents, manifests, unread, skipped, found, links);
  }

  public static Repository read(List<RepositoryFile> files) {
    return new RepositoryReader().read(files);
  }

  /** Parses all files, whatever they are about. */
  public static Repository readAll(List<RepositoryFile> files) {
    return new RepositoryReader().readAll(files);
  }

  public List<Manifest> ofKind(String... kinds) {
    List<String> wanted = List.of(kinds);
    return manifests.stream().filter(each -> wanted.contains(each.kind())).toList();
  }

  public List<ConfigFile> kustomizations() {
    return Stream.concat(documents.stream(), manifests.stream().map(Manifest::file))
        .filter(each -> KustomizationFile.is(each.id()) && !each.has("spec"))
        .toList();
  }

  /** Reads the containers of all Compose files and workloads. */
  public List<Container> readContainers(Overlays overlays) {
    return Stream.concat(
            new ComposeContainers(this).all().stream(),
            new PodContainers(this, overlays).all().stream())
        .toList();
  }

  /** Whether a file has this name, or lies below it. */
  public boolean exists(String name) {
    SortedMap<String, RepositoryFile> later = files.tailMap(name + "/");
    return name.isEmpty()
        || files.containsKey(name)
        || links.exists(name)
        || (!later.isEmpty() && later.firstKey().startsWith(name + "/"));
  }

  /** Parses a file that another refers to, whatever it is about. None if that fails. */
  public List<ConfigFile> parse(String name) {
    return RepositoryReader.documentsOf(name, String.join("\n", linesOf(name)));
  }

  /**
   * Like {@link #parse(String)}, but returns the same objects as {@link #documents} if it has them.
   */
  public List<ConfigFile> documentsOf(String name) {
    List<ConfigFile> known =
        documents.stream().filter(each -> each.id().equals(links.ownName(name))).toList();
    return known.isEmpty() ? parse(name) : known;
  }

  /** Parses the text of a value, which the caller may have decoded. None if that fails. */
  public static List<ConfigFile> parse(ConfigFile holder, String text) {
    return RepositoryReader.documentsIn(holder, text);
  }

  /** Whether a pattern is found in any file, outside comment lines and JSON data. */
  public boolean mentions(Pattern pattern) {
    return files.keySet().stream()
        .filter(name -> !name.endsWith(".json"))
        .flatMap(name -> linesOf(name).stream())
        .filter(line -> !line.stripLeading().startsWith("#"))
        .anyMatch(pattern.asPredicate());
  }

  /** None if the file cannot be read. */
  public List<String> linesOf(String name) {
    RepositoryFile file = files.get(links.ownName(name));
    try {
      return file == null ? List.of() : file.content().get().lines().toList();
    } catch (BadInputException e) {
      return List.of();
    }
  }

  /** Whether a file lies below the directory of another, or in the same top-level directory. */
  public boolean isNear(String name, String other) {
    RepositoryFile file = files.get(name);
    String root = file == null ? name : name.substring(0, name.length() - file.path().length());
    return name.startsWith(FileNames.directory(other))
        || FileNames.sharedDepth(name, other) > FileNames.sharedDepth(root, root);
  }
}
