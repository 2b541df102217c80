package dev.skew.setup.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkflowTest {
  @Test
  void auditsEachChangeInTheRootAndMapsTheProjectOnASchedule() {
    assertThat(Workflow.text("drafts", true))
        .containsSubsequence(
            "cron:",
            "fetch-depth: 0",
            "== 'pull_request'",
            "skew audit --since",
            "== 'schedule'",
            "working-directory: drafts",
            "skew tune --time-budget")
        .containsOnlyOnce("working-directory");
  }

  @Test
  void runsNothingThatNeedsRulesIfThereAreNone() {
    assertThat(Workflow.text("", false))
        .contains("run: skew check", "run: skew run")
        .doesNotContain("skew tune", "Audit the change");
  }

  @Test
  void theExampleProjectIsMappedInItsOwnDirectory(@TempDir Path root) throws IOException {
    Files.createDirectory(root.resolve(".git"));

    ExampleProject.writeTo(root.resolve("ops"));

    assertThat(root.resolve("ops").resolve(Workflow.FILE))
        .content()
        .contains("Move this file", "working-directory: ops");
  }
}
