package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.GitOpsSource;
import dev.skew.monitoring.repository.KustomizationFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files and directories that a team has turned off, by commenting out their line in a
 * kustomization.
 */
public final class DisabledPaths {
  private static final Pattern COMMENTED_ITEM =
      Pattern.compile("\\s*+#\\s*+- ++([\\w./-]++)\\s*+(#.*)?");

  private final Map<String, Origin> comments = new TreeMap<>();

  private record Inclusion(String from, String path) {}

  public DisabledPaths(Repository repository) {
    List<Inclusion> inclusions = new ArrayList<>();
    for (ConfigFile file : repository.kustomizations()) {
      KustomizationFile paths = new KustomizationFile(file.root());
      Stream.concat(paths.resources().stream(), paths.components().stream())
          .forEach(
              path -> inclusions.add(new Inclusion(file.id(), FileNames.resolve(file.id(), path))));
      addComments(file.id(), repository.linesOf(file.id()));
    }
    inclusions.forEach(each -> comments.remove(each.path));
    for (Manifest object : repository.manifests()) {
      String file = object.file().id();
      for (GitOpsSource source : GitOpsSource.in(object.file().root())) {
        new RepositoryPaths(repository)
            .fromRoot(file, source.path())
            .ifPresent(
                path ->
                    of(file)
                        .ifPresentOrElse(
                            fact -> comments.put(path, fact.origin()),
                            () -> inclusions.add(new Inclusion(file, path))));
      }
    }
    comments
        .keySet()
        .removeIf(
            path ->
                inclusions.stream()
                    .anyMatch(each -> isIn(each.path, path) && !isIn(each.from, path)));
  }

  private void addComments(String file, List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      Matcher item = COMMENTED_ITEM.matcher(lines.get(i));
      if (item.matches()) {
        comments.put(FileNames.resolve(file, item.group(1)), Origin.stated(file, i + 1));
      }
    }
  }

  /** The comment that turns off a file, if nothing else includes it. */
  public Optional<Fact> of(String file) {
    return comments.entrySet().stream()
        .filter(each -> isIn(file, each.getKey()))
        .findFirst()
        .map(each -> each.getValue().says("would deploy it, but is commented out"));
  }

  private static boolean isIn(String path, String parent) {
    return (path + "/").startsWith(parent + "/");
  }
}
