package dev.skew.project;

import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.pager.PagerComments;
import dev.skew.runs.input.BadInputException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Marks the pagers of a project in the files of an audit. */
public final class ProjectPagers {
  private ProjectPagers() {}

  /** Gives each upload the pagers of the uploaded projects that it belongs to. */
  public static List<RepositoryFile> addToUploads(List<RepositoryFile> uploads) {
    List<UploadedProject> projects =
        uploads.stream()
            .filter(each -> FileNames.last(each.name()).equals(Project.MANIFEST))
            .flatMap(each -> UploadedProject.read(each).stream())
            .toList();
    return uploads.stream().map(each -> addTo(each, projects)).toList();
  }

  private static RepositoryFile addTo(RepositoryFile upload, List<UploadedProject> projects) {
    Supplier<String> content =
        () -> {
          String text = upload.content().get();
          return PagerComments.addTo(
              text,
              projects.stream()
                  .flatMap(project -> project.pagersIn(upload.name(), text).stream())
                  .distinct()
                  .toList());
        };
    return upload.withContent(content);
  }

  static RepositoryFile addTo(RepositoryFile file, List<String> pagers, boolean isRouting) {
    Supplier<String> content =
        () -> {
          String text = file.content().get();
          return PagerComments.addTo(text, isRouting ? pagers : definedIn(text, pagers));
        };
    return file.withContent(content);
  }

  /**
   * The project's routing can be a copy, compiled from files that each have some receivers. The
   * operator puts the namespace and the name of a resource before that of a receiver.
   */
  private static List<String> definedIn(String text, List<String> receivers) {
    return text.contains("receivers")
        ? receivers.stream().filter(each -> text.contains(FileNames.last(each))).toList()
        : List.of();
  }

  /** Its paths are names of uploads, and are never looked up on the disk. */
  private record UploadedProject(String name, ProjectManifest<String> manifest) {

    /** An audit needs no project, so it ignores an invalid one. */
    static Optional<UploadedProject> read(RepositoryFile file) {
      ProjectManifest.Resolver<String> resolver =
          (value, allowsDirectory) ->
              Optional.of(FileNames.resolve(file.name(), value.text().strip().replace('\\', '/')));
      try {
        return Optional.of(
            new UploadedProject(
                file.name(), ProjectManifest.parse(file.name(), file.content().get(), resolver)));
      } catch (BadInputException invalid) {
        return Optional.empty();
      }
    }

    List<String> pagersIn(String file, String text) {
      if (manifest.routing().map(file::equals).orElseGet(() -> isUsualRouting(file))) {
        return manifest.pagers();
      }
      return manifest.monitoring().stream()
              .anyMatch(each -> FileNames.below(each, file).isPresent())
          ? definedIn(text, manifest.pagers())
          : List.of();
    }

    private boolean isUsualRouting(String file) {
      return FileNames.directory(file).equals(FileNames.directory(name))
          && FilePart.ROUTING.hasUsualName(FileNames.last(file));
    }
  }
}
