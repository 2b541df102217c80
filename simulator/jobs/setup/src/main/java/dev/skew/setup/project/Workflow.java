package dev.skew.setup.project;

import dev.skew.audit.change.WorkTree;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The GitHub Actions workflow of a project. */
public final class Workflow {
  public static final String FILE = ".github/workflows/skew.yml";

  private static final String ON_CHANGE =
      "github.event_name == 'push' || github.event_name == 'pull_request'";
  private static final String ON_SCHEDULE =
      "github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'";

  private Workflow() {}

  /**
   * The workflow of a project in a directory of the repository. The audit reads the whole
   * repository. Without rules, there is nothing to audit or to map.
   */
  static String text(String directory, boolean hasRules) {
    String steps =
        hasRules
            ? BundledText.read(Workflow.class, "audit-step.yml")
                + step(
                    "Map the failures that page nobody",
                    ON_SCHEDULE,
                    directory,
                    "skew tune --time-budget 30m")
            : step("Check the project", ON_CHANGE, directory, "skew check")
                + step("Run the scenario", ON_SCHEDULE, directory, "skew run");
    return BundledText.read(Workflow.class, "skew.yml") + steps.indent(6);
  }

  private static String step(String name, String condition, String directory, String command) {
    List<String> lines = new ArrayList<>(List.of("- name: " + name, "  if: " + condition));
    if (!directory.isEmpty()) {
      lines.add("  working-directory: " + YamlText.blockValue(directory));
    }
    lines.add("  run: " + command);
    return String.join("\n", lines) + "\n";
  }

  /** The workflow of a project. It is written once, and then belongs to the user. */
  public static void addTo(ProjectWriter project, boolean hasRules) {
    if (project.read(FILE).isPresent()) {
      return;
    }
    String directory = inRepository(project.path(""));
    String advice =
        directory.isEmpty()
            ? ""
            : "# Move this file to .github/workflows in the root of your repository, where GitHub looks for it.\n";
    project.put(FILE, advice + text(directory, hasRules));
  }

  /** The path of a directory below the root of its Git repository; empty if it is in none. */
  private static String inRepository(Path directory) {
    return WorkTree.around(directory).map(tree -> tree.pathOf(directory.toString())).orElse("");
  }
}
