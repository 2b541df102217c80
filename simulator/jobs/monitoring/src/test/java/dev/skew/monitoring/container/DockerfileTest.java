package dev.skew.monitoring.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerfileTest {
  @Test
  void aStageHasTheBaseAndTheInstructionsOfTheStageThatItStartsFrom() {
    List<String> lines =
        List.of(
            "ARG TAG=v2", "FROM prom/prometheus:$TAG AS Base", "COPY a /a", "FROM base", "USER b");

    Dockerfile.Image image = Dockerfile.read(lines, Map.of("TAG", "v3"), "");

    assertThat(image.base()).isEqualTo("prom/prometheus:v3");
    assertThat(image.instructions()).map(Dockerfile.Instruction::name).contains("COPY", "USER");
    assertThat(Dockerfile.read(lines, Map.of(), "base").base()).isEqualTo("prom/prometheus:v2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          COPY --chown=1 ["a","b/"]   | --chown=1 a b/
          CMD [ "--a=[::1]:80", "$B" ] | --a=[::1]:80 $B
          copy [ab].yml \\;# note; /c  | [ab].yml /c
          CMD []                      | ''
          """)
  void bothFormsOfAnInstructionGiveItsWords(String lines, String words) {
    Dockerfile.Image image = Dockerfile.read(List.of(lines.split(";", -1)), Map.of(), "");

    assertThat(String.join(" ", image.instructions().get(0).words())).isEqualTo(words);
  }
}
