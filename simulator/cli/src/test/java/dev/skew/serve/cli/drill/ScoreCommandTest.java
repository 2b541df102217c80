package dev.skew.serve.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScoreCommandTest {
  private static Terminal.Answer score(String arguments) {
    return Terminal.real().type(("score " + arguments).split(" "));
  }

  @Test
  @Tag("soak")
  void failuresHaveReasonsThatDoNotDependOnParallelism() {
    String arguments = "--no-response --drills member-down --seeds 1..3 --format json --jobs ";

    Terminal.Answer answer = score(arguments + 3);

    JsonNode json = JsonText.parse(answer.out());
    assertThat(json.at("/counts/fail").asInt()).isEqualTo(3);
    assertThat(json.at("/plays/0/reasons").toString()).contains("resolution of", "unresolved");
    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(score(arguments + 1).out()).isEqualTo(answer.out());
  }

  @Test
  void aDrillOfAnotherCourseThatNeverPagesEarnsNoMedal(@TempDir Path course) throws IOException {
    Files.writeString(
        course.resolve("calm.yaml"),
        """
        name: calm
        duration: 20s
        topology: { nodes: [{ role: etcd }, { role: client }] }
        drill: { level: 1 }
        """);

    Terminal.Answer answer = score("--no-response --seeds 1..1 --format json --course " + course);

    Path results = Files.writeString(course.resolve("results.json"), answer.out());
    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(1);
    assertThat(score("--results " + results).out()).containsPattern("calm +1 +- +no-page\n");
    assertThat(score("--reference --course " + course).err()).contains("no reference responder");
  }

  @Test
  void badInputIsRejectedBeforeAnyPlay(@TempDir Path directory) throws IOException {
    Path script = Files.writeString(directory.resolve("mine.sh"), "if true; then\n");

    assertThat(score("--responder " + script).err()).contains("mine.sh: ");
    assertThat(score("--results " + script).err()).contains("not a results file");
    assertThat(score("--reference --no-response").err()).contains("specify one of");
    assertThat(score("--reference --drills member-dwn").err()).contains("did you mean member-down");
    assertThat(score("--reference --seeds 1..9999").err()).contains("select fewer seeds");
  }
}
