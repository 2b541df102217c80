package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A kustomization, with all files that it refers to. */
final class Kustomization {

  private static final int MAX_FILES = 10_000;
  private static final String PARTS =
      "resources|bases|components|generators|transformers|validators";
  private static final String PATHS =
      "paths?|files|envs?|crds|configurations|patches(StrategicMerge)?|.*FilePath";
  private static final String REMOTE = "(?is).*://.*|git::.*|[\\w.-]+@.*|github\\.com[/:].*";

  /** The keys without which its resources are still the same system. */
  private static final String HARMLESS =
      "apiVersion|kind|metadata|resources|bases|namespace|images|labels|common\\w+|buildMetadata";

  final List<SourceFile> resources = new ArrayList<>();

  /** The names of its resources, patches and bases. */
  final Set<String> used = new HashSet<>();

  /** The files that need something that is remote or missing. */
  final List<String> incomplete = new ArrayList<>();

  boolean isPlain = true;
  private final Documents documents;

  Kustomization(SourceFile file, Documents documents) {
    this.documents = documents;
    visit(file);
  }

  static boolean is(SourceFile file) {
    return file.path().matches("(.*/)?(kustomization\\.ya?ml|Kustomization)");
  }

  private void visit(SourceFile file) {
    isPlain &= !is(file) || !documents.of(file).isEmpty();
    for (YamlValue document : documents.of(file)) {
      if (is(file) || document.textAt("apiVersion").equals("builtin")) {
        isPlain &= document.peekEntries().keySet().stream().allMatch(key -> key.matches(HARMLESS));
        visit(file, "", document);
      }
    }
  }

  private void visit(SourceFile file, String key, YamlValue value) {
    String path = value.textAt();
    if (key.matches("helmChart(s|InflationGenerator)")
        || (key.matches(PARTS + "|" + PATHS) && path.matches(REMOTE))) {
      incomplete.add(file.name());
    } else if (!value.isScalar()) {
      value.itemsAt().forEach(each -> visit(file, key, each));
      value.peekEntries().forEach((inner, each) -> visit(file, inner, each));
    } else if (key.matches(PATHS) && path.matches(".*\\.(ya?ml|json)")) {
      file.sibling(path).ifPresent(each -> used.add(each.name()));
    } else if (key.matches(PARTS) && !value.isEmpty()) {
      Optional<SourceFile> part =
          Stream.of("", "/kustomization.yaml", "/kustomization.yml", "/Kustomization")
              .flatMap(each -> file.sibling(path + each).stream())
              .findFirst();
      if (part.isEmpty() || used.size() > MAX_FILES) {
        incomplete.add(file.name());
      } else if (used.add(part.get().name())) {
        part.filter(each -> !is(each)).ifPresent(resources::add);
        visit(part.get());
      }
    }
  }
}
