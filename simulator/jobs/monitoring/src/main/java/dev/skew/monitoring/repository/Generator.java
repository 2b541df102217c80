package dev.skew.monitoring.repository;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An entry of {@code secretGenerator} or {@code configMapGenerator} in a kustomization. */
public record Generator(ConfigFile entry) {

  public static List<Generator> ofSecrets(Repository repository) {
    return under("secretGenerator", repository);
  }

  static List<Generator> ofConfigMaps(Repository repository) {
    return under("configMapGenerator", repository);
  }

  public static List<Generator> in(Repository repository) {
    return Stream.concat(ofSecrets(repository).stream(), ofConfigMaps(repository).stream())
        .toList();
  }

  public String name() {
    return entry.text("name");
  }

  private static List<Generator> under(String key, Repository repository) {
    return repository.kustomizations().stream()
        .flatMap(file -> file.items(key).stream())
        .map(Generator::new)
        .toList();
  }

  public List<String> fileKeys() {
    return entry.texts("files").stream().map(Generator::keyOf).toList();
  }

  /** The file that it stores under a key. */
  public Optional<String> fileAt(String key) {
    return entry.texts("files").stream()
        .filter(source -> keyOf(source).equals(key))
        .map(source -> FileNames.resolve(entry.id(), source.substring(source.indexOf('=') + 1)))
        .findFirst();
  }

  /** The keys are unknown if a file of variables or a base adds some. */
  DataObject generate(String kind) {
    Set<String> keys = new TreeSet<>();
    if (!entry.has("envs") && !entry.has("env") && !entry.text("behavior").equals("merge")) {
      entry.texts("files").forEach(source -> keys.add(keyOf(source)));
      entry.texts("literals").stream()
          .filter(pair -> pair.contains("="))
          .forEach(pair -> keys.add(keyOf(pair)));
    }
    return new DataObject(kind, entry.text("name"), keys, entry.text("name"), entry.origin());
  }

  private static String keyOf(String source) {
    return FileNames.last(source.split("=", 2)[0]);
  }
}
