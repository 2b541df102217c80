package dev.skew.setup.project;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The GitHub Actions workflow of a project. */
public final class Workflow {
  public static final String FILE = ".github/workflows/skew.yml";

  private Workflow() {}

  /**
   * The text of a workflow that installs Skew, and runs some commands in a directory of the
   * repository.
   */
  static String text(String directory, List<String> commands) {
    String step =
        "- name: Validate alerts\n"
            + (directory.isEmpty()
                ? ""
                : "  working-directory: " + YamlText.blockValue(directory) + "\n")
            + "  run: |\n"
            + String.join("\n", commands).indent(4);
    return BundledText.read(Workflow.class, "skew.yml") + step.indent(6);
  }

  /** The workflow of a draft. It is written once, and then belongs to the user. */
  public static void addTo(ProjectWriter project, boolean hasRules) {
    if (project.read(FILE).isPresent()) {
      return;
    }
    String directory = inRepository(project.path(""));
    String advice =
        directory.isEmpty()
            ? ""
            : "# Move this file to .github/workflows in the root of your repository, where GitHub looks for it.\n";
    project.put(
        FILE, advice + text(directory, List.of("skew check", hasRules ? "skew tune" : "skew run")));
  }

  /** The path of a directory below the root of its Git repository; empty if it is in none. */
  private static String inRepository(Path directory) {
    Path own = directory.toAbsolutePath().normalize();
    return Stream.iterate(own, Objects::nonNull, Path::getParent)
        .filter(each -> Files.exists(each.resolve(".git")))
        .findFirst()
        .map(root -> root.relativize(own).toString().replace('\\', '/'))
        .orElse("");
  }
}
