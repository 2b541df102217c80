package dev.skew.rehearse.incident.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.testkit.Checkout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class PartialMetricsTest {

  @Test
  void aPartialResponseIsTheFirstAssumptionOfADraft() throws Exception {
    String saved;
    try (var file =
        new GZIPInputStream(
            Files.newInputStream(Checkout.testResource("incidents/real-etcd/incident.json.gz")))) {
      saved = new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
    byte[] partial =
        saved.replaceFirst("\\{", "{\"isPartial\":true,").getBytes(StandardCharsets.UTF_8);
    Analysis analysis = Analysis.of(MetricsDump.read("incident.json", partial));

    Draft draft = Draft.of(new Timeline("", List.of())).withMetrics(analysis, analysis.findings());

    assertThat(draft.scenario().assumptions().get(0))
        .startsWith("The metrics may be incomplete")
        .isIn(analysis.notes());
  }
}
