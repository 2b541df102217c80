package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps that a responder leaves out while replacing the volume of a node that lies. */
class OmissionTest {

  private static final String STORE =
      """
      topology: { nodes: [{ role: store, count: 5, version: v2.1.0 }] }
      store: { keyspaces: [{ name: carts, replicas: 3 }] }
      """;
  private static final String ERASE =
      "10s chaos store delete-volume --nodes store-3; 11s chaos unit restart --nodes store-3";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                            | ''
          ERASE                                                         | data-repair
          ERASE; 30s chaos store repair --nodes store-3                 | ''
          ERASE; 30s chaos store repair --primary-range --nodes store-3 | data-repair
          ERASE; 30s chaos store repair --primary-range --nodes all     | ''
          ERASE; 30s chaos store repair --nodes store-0                 | data-repair
          6s chaos store repair --nodes store-3; ERASE                  | data-repair
          10s chaos store delete-volume --nodes store-3                 | ''
          8s chaos deploy --version v2.2.0; ERASE                       | wait-for-rollout data-repair
          """)
  void theOutcomeNamesEachOmission(String script, String kinds) throws Exception {
    SmallDrill drill =
        play(
            scenario(STORE, "5s node lie --probability 0.5 --nodes store-3"),
            script.replace("ERASE", ERASE),
            45);

    assertThat(
            drill.outcome().omissions().stream()
                .map(each -> each.kind().label())
                .collect(Collectors.joining(" ")))
        .isEqualTo(kinds);
  }
}
