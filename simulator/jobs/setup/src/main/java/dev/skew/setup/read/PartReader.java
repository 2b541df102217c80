package dev.skew.setup.read;

import dev.skew.monitoring.kustomize.Build;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns the parts of a deployment into plain files. What it cannot render is recorded as unread.
 */
record PartReader(
    Documents documents, Charts charts, Optional<Renderer> renderer, Unread unread, Notes notes) {

  private static final String SAVE_AND_ADD = " > manifests.yaml and add that file to --from";

  /** Later values override earlier ones. */
  List<SourceFile> chart(Part part, List<SourceFile> values) {
    String label = part.label();
    if (renderer.isPresent()) {
      String text = renderer.get().chart(part.file(), values, charts.byName());
      Stream<SourceFile> defaults = part.file().sibling("values.yaml").stream();
      return List.of(
          new SourceFile.Rendered(
              label,
              text,
              Stream.of(Stream.of(part.file()), defaults, values.stream())
                  .flatMap(each -> each)
                  .toList()));
    }
    String name = charts.nameOf(part.file());
    StringBuilder command = new StringBuilder();
    if (!documents.dependencies(part.file()).isEmpty()) {
      command.append("helm dependency build " + label + " && ");
    }
    command.append("helm template " + name + " " + label);
    values.forEach(each -> command.append(" -f " + each.name()));
    unread.add(
        "the chart " + label,
        Unread.canBeApplication(name),
        "add --render, or run " + command + SAVE_AND_ADD);
    return List.of();
  }

  List<SourceFile> kustomization(Part part) {
    String label = part.label();
    Kustomization kustomization = new Kustomization(part.file(), documents);
    SourceFile invalid = kustomization.invalidFile().orElse(null);
    if (invalid != null) {
      unread.addInvalid(invalid.name(), documents.firstProblem(invalid));
      return List.of();
    }
    Optional<String> incomplete = kustomization.incompleteFile();
    if (incomplete.isPresent()) {
      String problem =
          incomplete.get()
              + " needs charts, or remote or missing files, which Skew does not download";
      String remedy = "; run kubectl kustomize --enable-helm " + label + SAVE_AND_ADD;
      unread.addApplication(label, kustomization.missingResource().orElse(problem + remedy));
      return List.of();
    }
    if (documents.objects(part.files()).stream().noneMatch(Manifests::hasImages)) {
      return plain(part.files());
    }
    if (renderer.isPresent()) {
      return List.of(render(part, kustomization, renderer.get()));
    }
    return build(part, kustomization.files());
  }

  /**
   * A project refers to its rules and its routing as they are written, so no patch may change them.
   */
  private List<SourceFile> build(Part part, List<SourceFile> files) {
    Build build =
        new Build(
            MonitoringSources.nameOf(part.file()),
            files.stream()
                .map(
                    each ->
                        new RepositoryFile(
                            MonitoringSources.nameOf(each), "", () -> Documents.yaml(each)))
                .toList());
    Optional<String> obstacle =
        build
            .firstUnapplied()
            .map(place -> "only kustomize can apply " + place)
            .or(
                () ->
                    part.files().stream()
                        .filter(each -> build.patches(MonitoringSources.nameOf(each)))
                        .filter(
                            each ->
                                documents.hasRules(each) || Routing.isConfiguration(each.text()))
                        .findFirst()
                        .map(each -> "it patches the alerting in " + each.name()));
    if (obstacle.isPresent()) {
      unread.add(
          "the kustomization " + part.label(),
          !part.applications().isEmpty(),
          obstacle.get()
              + "; add --render, or run kubectl kustomize "
              + part.label()
              + SAVE_AND_ADD);
      return List.of();
    }
    return plain(part.files()).stream()
        .map(each -> BuiltFile.of(each, part, build, files))
        .toList();
  }

  private static SourceFile render(Part part, Kustomization kustomization, Renderer renderer) {
    try {
      return new SourceFile.Rendered(
          part.label(),
          renderer.kustomization(part.file()),
          Stream.concat(Stream.of(part.file()), kustomization.referencedFiles().stream()).toList());
    } catch (InitException e) {
      throw e.followedBy(kustomization.missingFilesIn(String.valueOf(e.getMessage())));
    }
  }

  /** The files that need no rendering. */
  List<SourceFile> plain(List<SourceFile> files) {
    List<SourceFile> readable = new ArrayList<>();
    for (SourceFile file : files) {
      if (Charts.isHelmfile(file)) {
        unread.addApplication(file.name(), "run helmfile template" + SAVE_AND_ADD);
      } else if (Inputs.isTemplate(file) && documents.deploys(file)) {
        unread.addApplication(file.name(), Inputs.TEMPLATE);
      } else if (documents.deploys(file) && documents.of(file).isEmpty()) {
        unread.addInvalid(file.name(), documents.firstProblem(file));
      } else if (Inputs.isTemplate(file)) {
        notes.omit("Unrendered Helm templates; pass the output of helm template", file.name());
      } else {
        readable.add(file);
      }
    }
    return readable;
  }
}
