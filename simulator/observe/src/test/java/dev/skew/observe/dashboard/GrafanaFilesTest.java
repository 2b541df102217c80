package dev.skew.observe.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrafanaFilesTest {

  @Test
  void everyColumnOfATableHasOneChart(@TempDir Path directory) throws IOException {
    GrafanaFiles.main(new String[] {directory.toString()});

    JsonNode workloads = JsonText.parse(Files.readString(directory.resolve("workloads.json")));
    assertThat(workloads.path("panels").findValuesAsText("title"))
        .contains("Pods That Do Not Run", "Cron Jobs: failed jobs", "Containers: restarts (1h)")
        .doesNotContain("Containers")
        .doesNotHaveDuplicates();
  }
}
