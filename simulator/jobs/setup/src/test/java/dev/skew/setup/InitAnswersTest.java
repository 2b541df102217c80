package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.runs.input.BadInputException;
import dev.skew.setup.project.ProjectAnswers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers to a map's questions, with and without a new draft. */
class InitAnswersTest {

  private final InitProject project;
  private final Path out;
  private final String compose;

  InitAnswersTest(@TempDir Path directory) throws IOException {
    project = new InitProject(directory);
    out = directory.resolve("out");
    compose =
        project.write(
            "compose.yaml",
            "services: { web: { build: ., depends_on: [stock] }, stock: { build: . } }");
  }

  @Test
  void anAnswerOutlastsNewDraftsUntilItIsWithdrawn() throws IOException {
    project.init(compose);
    String unanswered = project.scenario();

    ProjectAnswers.write(out, List.of("web:stock.timeout=none"));
    String answered = project.scenario();

    assertThat(unanswered).contains("timeout=3s");
    assertThat(answered).contains("to: stock, timeout: none } # depends_on");
    project.init(compose);
    assertThat(project.scenario()).isEqualTo(answered);
    project.corrected("web:stock.timeout=").init(compose);
    assertThat(project.scenario()).isEqualTo(unanswered);
  }

  @Test
  void aDraftNamesAnAnswerThatFitsNothing() throws IOException {
    assertThat(project.corrected("web:cart.timeout=1s").init(compose))
        .contains("fit nothing in the draft: web:cart.timeout");
  }

  @Test
  void aHandWrittenProjectGetsAllAnswersOrNone() throws IOException {
    String text =
        """
    name: own
    duration: 1m
    topology: { nodes: [{ role: service, service: web }, { role: service, service: stock }] }
    services:
      graph: [{ name: web }, { name: stock }]
      edges:
        - { from: web, to: stock } # ours
    """;
    project.write("out/scenario.yaml", text);

    assertThatThrownBy(
            () -> ProjectAnswers.write(out, List.of("web:stock.timeout=2s", "web:cart.timeout=2s")))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("has no setting web:cart.timeout");
    assertThatThrownBy(() -> ProjectAnswers.write(out, List.of("web:stock.timeout=soon")))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("is invalid; expected");
    assertThat(project.scenario()).isEqualTo(text);
    ProjectAnswers.write(out, List.of("web:stock.timeout=2s"));
    assertThat(project.scenario()).isEqualTo(text.replace("to: stock", "to: stock, timeout: 2s"));
    assertThat(out.resolve("corrections.txt")).doesNotExist();
  }
}
