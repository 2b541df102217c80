package dev.skew.monitoring.routing;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryPaths;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the document that a Secret holds under a key, whichever way the repository creates that
 * Secret.
 */
record SecretFiles(Deployment deployment) {
  private static final Pattern SUBSTITUTION =
      Pattern.compile("^\\s*+envsubst[^<]*+< *+([^\\s>]++) *+> *+(\\S++)");

  /** The files for a key of a Secret that are nearest to the file that refers to the Secret. */
  List<ConfigFile> find(String name, String key, ConfigFile referrer) {
    List<ConfigFile> stored =
        repository().entry(name, key, referrer.origin()).stream()
            .filter(each -> each.root().isMap())
            .toList();
    if (!stored.isEmpty()) {
      // The releases of several environments can lie in one directory.
      List<ConfigFile> beside =
          stored.stream()
              .filter(each -> each.origin().source().equals(referrer.origin().source()))
              .toList();
      return beside.isEmpty() ? stored : beside;
    }
    Stream<ConfigFile> scripted =
        deployment.commands().stream()
            .flatMap(
                each ->
                    each.filesOfSecret(name, key)
                        .flatMap(path -> writtenTo(path, each.origin().source()).stream()));
    Stream<ConfigFile> templated =
        repository().ofKind("ExternalSecret", "SealedSecret").stream()
            .filter(
                each ->
                    each.file()
                        .part("spec", "target", "name")
                        .map(ConfigFile::text)
                        .orElse(each.name())
                        .equals(name))
            .flatMap(
                each ->
                    each
                        .file()
                        .part("spec", "target", "template")
                        .or(() -> each.file().part("spec", "template"))
                        .stream())
            .flatMap(template -> ofTemplate(template, key));
    return FileNames.nearest(
        referrer.origin().source(),
        Stream.concat(scripted, templated).distinct().toList(),
        each -> each.origin().source());
  }

  private Repository repository() {
    return deployment.repository();
  }

  /** The file at a path, or else the one from which {@code envsubst} makes it. */
  private List<ConfigFile> writtenTo(String path, String script) {
    List<ConfigFile> stored = atPath(path, script);
    if (!stored.isEmpty()) {
      return stored;
    }
    return repository().linesOf(script).stream()
        .flatMap(line -> SUBSTITUTION.matcher(line.replace("\"", "")).results())
        .filter(call -> call.group(2).equals(path))
        .flatMap(call -> atPath(call.group(1), script).stream())
        .toList();
  }

  private List<ConfigFile> atPath(String path, String script) {
    return new RepositoryPaths(repository())
        .fromScript(script, path)
        .map(repository()::documentsOf)
        .orElse(List.of());
  }

  private Stream<ConfigFile> ofTemplate(ConfigFile template, String key) {
    Stream<ConfigFile> inline =
        template.part("data", key).stream()
            .flatMap(text -> Repository.parse(text, text.text()).stream())
            .filter(each -> each.has("route"));
    Stream<ConfigFile> included =
        template.items("templateFrom").stream()
            .flatMap(
                each ->
                    repository()
                        .entry(each.text("configMap", "name"), key, each.origin())
                        .stream());
    return Stream.concat(inline, included);
  }
}
