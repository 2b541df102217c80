package dev.skew.map.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.system.pekko.rewrite.NodeCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class OwnCodeKeyIT {

  private static final String SCENARIO =
      """
      name: own
      duration: 1m
      topology: { nodes: [{ role: pekko }] }
      pekko: { config: own.conf }
      """;

  @Test
  void theKeyOfARunChangesWithTheTeamsCode(@TempDir Path classes) throws IOException {
    NodeCode before = NodeCode.ofTeam();
    try {
      String key = keyWith(classes, "a = 1");

      assertThat(keyWith(classes, "a = 1")).isEqualTo(key);
      assertThat(keyWith(classes, "a = 2")).isNotEqualTo(key);
    } finally {
      NodeCode.useForTeam(before);
    }
  }

  private static String keyWith(Path classes, String config) throws IOException {
    Files.writeString(classes.resolve("own.conf"), config);
    NodeCode.useForTeam(NodeCode.on(List.of(classes)));
    RunRequest request = RunRequest.of(ScenarioFile.parse("own", SCENARIO, null), 1);
    return new SharedInputs().keyOf(request).orElseThrow();
  }
}
