package dev.skew.setup.project;

import dev.skew.kernel.text.BundledText;
import java.nio.file.Path;
import java.util.List;

/** The project that {@code skew init} writes when it has no inputs to draft from. */
public final class ExampleProject {

  private static final List<String> FILES =
      List.of("scenario.yaml", "rules.yml", ".github/workflows/skew.yml");

  private ExampleProject() {}

  /** Writes all files, or none if one of them exists. */
  public static ProjectChanges writeTo(Path directory) {
    ProjectWriter project = new ProjectWriter(directory);
    project.requireAbsent(FILES);
    for (String name : FILES) {
      String resource = String.valueOf(Path.of(name).getFileName());
      project.put(name, BundledText.read(ExampleProject.class, resource));
    }
    return project.write();
  }
}
