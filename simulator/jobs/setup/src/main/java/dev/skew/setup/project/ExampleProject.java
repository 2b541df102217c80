package dev.skew.setup.project;

import dev.skew.kernel.text.BundledText;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The project that {@code skew init} writes when it has no inputs to draft from. */
public final class ExampleProject {

  private static final List<String> FILES = List.of("scenario.yaml", "rules.yml");

  private ExampleProject() {}

  /** Writes all files, or none if one of them exists. */
  public static ProjectChanges writeTo(Path directory) {
    ProjectWriter project = new ProjectWriter(directory);
    project.requireAbsent(Stream.concat(FILES.stream(), Stream.of(Workflow.FILE)).toList());
    FILES.forEach(name -> project.put(name, BundledText.read(ExampleProject.class, name)));
    Workflow.addTo(project, /* hasRules= */ true);
    return project.write();
  }
}
