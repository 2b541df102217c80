package dev.skew.serve.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentBuilderTest {

  private static final String TIMELINE =
      """
      # Config store outage, 2024-03-05

      - 14:32 UTC etcd-1 crashes
      - 14:35 UTC etcd-1 is restarted
      """;

  @Test
  void anIncidentStoredWithoutAModelStaysOnModel2WhenItIsEdited() {
    Edits stored = Documents.read("{\"commands\":{},\"fit\":null}", Edits.class);

    IncidentBuilder.Built built = build(stored.withCommands(Map.of(1, "")));

    assertThat(built.incident().scenario().model()).isEqualTo(Model.V2);
    assertThat(parse(built.document().drill()).model()).isEqualTo(Model.V2);
  }

  @Test
  void aNewIncidentStoresTheDefaultModel() {
    Edits stored = Documents.read(Documents.write(Edits.NONE), Edits.class);

    assertThat(build(stored).incident().scenario().model()).isEqualTo(Model.DEFAULT);
  }

  private static IncidentBuilder.Built build(Edits edits) {
    IncidentSource.File file = new IncidentSource.File("outage.md", TIMELINE, null);
    IncidentSource source = new IncidentSource(null, List.of(file), null, null, null, null);
    return new IncidentBuilder(IncidentBuilderTest::parse).drafted("id", 1, source.read(), edits);
  }

  private static Scenario parse(String text) {
    try {
      return ScenarioReader.read("incident.yaml", text);
    } catch (ScenarioException e) {
      throw new AssertionError(e);
    }
  }
}
