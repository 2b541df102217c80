package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.container.ComposeFile;
import dev.skew.monitoring.container.Variables;
import dev.skew.rehearse.init.InitException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses among the Compose files of a repository. */
record ComposeFiles(Documents documents, Environments environments) {

  /** The usual file names, in the order in which Compose looks for them. */
  private static final List<String> USUAL =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  /** The file that leads the preferred project. */
  Optional<SourceFile> best(List<SourceFile> found) {
    // For each condition, false sorts first.
    Comparator<SourceFile> preference =
        Comparator.comparing((SourceFile file) -> rank(file) != Environments.WANTED_RANK)
            .thenComparing(file -> isBelowProduction(file) && !hasComposeInName(file))
            .thenComparing(file -> isBelowProduction(file) && !hasApplication(List.of(file)))
            .thenComparing(this::rank)
            .thenComparing(ComposeFiles::depth)
            .thenComparing(file -> !isUsual(file))
            .thenComparing(file -> -services(file).size());
    return found.stream().min(preference);
  }

  static boolean hasComposeInName(SourceFile file) {
    return file.path().matches("(?i).*compose[^/]*");
  }

  private static int depth(SourceFile file) {
    return file.path().split("/", -1).length;
  }

  private boolean isBelowProduction(SourceFile file) {
    return rank(file) > Environments.PRODUCTION_RANK;
  }

  private int rank(SourceFile file) {
    return environments.rank(environments.of(file.path()));
  }

  private static boolean isUsual(SourceFile file) {
    return USUAL.contains(file.path().replaceFirst(".*/", ""));
  }

  /** The files to merge: as Compose does without options, or a variant over the usual file. */
  List<SourceFile> project(SourceFile file) {
    Optional<SourceFile> base =
        USUAL.stream().flatMap(each -> file.sibling(each).stream()).findFirst();
    Variables variables =
        new Variables(name -> {})
            .over(EnvironmentFiles.textsOf(file.sibling(".env").stream().toList()));
    String listed = variables.get("COMPOSE_FILE").orElse("");
    if (!isUsual(file) && (listed.isEmpty() || rank(file) != Environments.DEFAULT_RANK)) {
      return base.filter(each -> !replaces(file, each))
          .map(each -> List.of(each, file))
          .orElse(List.of(file));
    }
    if (listed.isEmpty()) {
      Stream<SourceFile> override =
          USUAL.stream().flatMap(each -> file.sibling(each.replace(".", ".override.")).stream());
      return Stream.concat(Stream.of(base.orElse(file)), override.limit(1)).toList();
    }
    return listedFiles(file, listed);
  }

  /**
   * The files in {@code COMPOSE_FILE}, without those of lesser environments: a committed {@code
   * .env} is often a developer's.
   */
  private List<SourceFile> listedFiles(SourceFile file, String listed) {
    String missing = file.name() + ": COMPOSE_FILE in the .env beside it names a missing file: ";
    List<SourceFile> files =
        Stream.of(listed.split("[:;,]"))
            .map(each -> file.sibling(each).orElseThrow(() -> new InitException(missing + each)))
            .filter(each -> rank(each) <= Math.max(Environments.DEFAULT_RANK, rank(file)))
            .toList();
    return files.isEmpty() ? List.of(file) : files;
  }

  /** Whether a variant is a whole project, which defines most services of the usual file anew. */
  private boolean replaces(SourceFile variant, SourceFile base) {
    Map<String, YamlValue> own = services(variant);
    return 2 * own.size() > services(base).size()
        && isWhole(variant)
        && own.values().stream()
            .anyMatch(each -> each.at("environment") != null || each.at("env_file") != null);
  }

  /**
   * Whether a file defines all of its services and their dependencies, instead of overriding some.
   */
  boolean isWhole(SourceFile file) {
    Map<String, YamlValue> own = services(file);
    return own.values().stream()
        .allMatch(
            each ->
                (each.at("image") != null || each.at("build") != null)
                    && each.itemsAt("depends_on").stream()
                        .map(YamlValue::textAt)
                        .allMatch(own::containsKey));
  }

  /**
   * Returns false for the data stores and mocks that a developer starts beside the application. An
   * invalid file can have one.
   */
  boolean hasApplication(List<SourceFile> files) {
    return files.stream()
        .anyMatch(
            file ->
                documents.of(file).stream().allMatch(each -> each.at("include") != null)
                    || services(file).values().stream()
                        .anyMatch(each -> Manifests.isApplication(each.textAt("image"))));
  }

  /** Whether two files are the usual ones of two directories, and have mostly the same services. */
  boolean areTwins(SourceFile first, SourceFile second) {
    return isUsual(first)
        && isUsual(second)
        && !first.directory().equals(second.directory())
        && Environments.mostlyShare(services(first).keySet(), services(second).keySet());
  }

  private Map<String, YamlValue> services(SourceFile file) {
    Map<String, YamlValue> all = new LinkedHashMap<>();
    documents.of(file).forEach(each -> all.putAll(ComposeFile.services(each)));
    return all;
  }
}
