package dev.skew.setup.source;

import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.setup.read.Documents;
import dev.skew.setup.read.Renderer;
import dev.skew.setup.read.SourceFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the user's helm or kustomize, without plugins, downloads or access to a cluster. */
final class LocalRenderer implements Renderer {

  private final Rendering options;
  private final Notes notes;
  private final Documents documents = new Documents();

  /** Without the option, the first chart sets it for all. */
  private Optional<String> namespace;

  LocalRenderer(Rendering options, Notes notes) {
    this.options = options;
    this.namespace = options.namespace();
    this.notes = notes;
  }

  @Override
  public String chart(SourceFile chart, List<SourceFile> values, Map<String, SourceFile> charts) {
    // Helm would take a leading hyphen for an option.
    String release = documents.text(chart, "name").replaceAll("^\\W+", "");
    if (namespace.isEmpty()) {
      namespace = Optional.of(release);
      notes.assume("The namespace of the charts, unless you set --namespace", release);
    }
    List<String> command = new ArrayList<>(List.of(program(chart, "helm"), "template"));
    // A schema can refer to others on the web.
    command.addAll(
        List.of("--skip-schema-validation", "--no-hooks", "--namespace=" + namespace.get()));
    Stream.concat(values.stream().map(each -> Path.of(each.name())), options.values().stream())
        .forEach(each -> command.add("--values=" + each.toAbsolutePath()));
    try (RenderDirectory scratch = new RenderDirectory(chart)) {
      Path copy = scratch.resolve("chart");
      new ChartCopier(documents, charts, notes).copy(chart, copy);
      command.addAll(List.of(release, copy.toString()));
      return scratch.run(command, "; pass the values that it needs with --values FILE");
    } catch (IOException | InterruptedException e) {
      throw cannotRender(e);
    }
  }

  @Override
  public String kustomization(SourceFile file) {
    String directory = ChartCopier.directoryOf(file).toAbsolutePath().toString();
    boolean hasOnlyKubectl = find("kustomize").isEmpty() && find("kubectl").isPresent();
    List<String> command =
        hasOnlyKubectl
            ? List.of(program(file, "kubectl"), "kustomize", directory)
            : List.of(program(file, "kustomize"), "build", directory);
    try (RenderDirectory scratch = new RenderDirectory(file)) {
      return scratch.run(command, "");
    } catch (IOException | InterruptedException e) {
      throw cannotRender(e);
    }
  }

  private static InitException cannotRender(Exception cause) {
    return new InitException("cannot render: " + cause.getMessage());
  }

  private String program(SourceFile file, String name) {
    String missing = "%s: --render needs %s on the PATH; install it".formatted(file.name(), name);
    return find(name).orElseThrow(() -> new InitException(missing)).toString();
  }

  /**
   * Ignores relative entries of the search path, which could lead to a program in the repository.
   */
  private Optional<Path> find(String name) {
    return Stream.of(options.searchPath().split(File.pathSeparator))
        .flatMap(each -> Stream.of(Path.of(each, name), Path.of(each, name + ".exe")))
        .filter(each -> each.isAbsolute() && Files.isRegularFile(each) && Files.isExecutable(each))
        .findFirst();
  }
}
