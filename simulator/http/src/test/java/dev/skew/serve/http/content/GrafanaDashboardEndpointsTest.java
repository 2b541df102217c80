package dev.skew.serve.http.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.monitor.PresentSystems;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrafanaDashboardEndpointsTest {

  @Test
  void theListReadsEachDashboardOnce(@TempDir Path directory)
      throws IOException, ScenarioException {
    Path file = Files.writeString(directory.resolve("a.json"), "{\"title\": \"First\"}");
    Catalog.Entry entry = new Catalog.Entry(EntryKind.DASHBOARD, "a", file.toString(), false);
    GrafanaDashboardEndpoints endpoints = new GrafanaDashboardEndpoints(kind -> List.of(entry));
    PresentSystems systems =
        new PresentSystems(
            ScenarioReader.read(
                "s.yaml", "{name: s, duration: 1s, topology: {nodes: [{role: etcd}]}}"));
    HttpResponse first = endpoints.list(List.of(), systems);

    Files.delete(file);

    assertThat(endpoints.list(List.of(), systems)).isEqualTo(first);
  }
}
