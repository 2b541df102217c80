package dev.skew.serve.http.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrafanaDashboardEndpointsTest {

  @Test
  void theListReadsEachDashboardOnce(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a.json"), "{\"title\": \"First\"}");
    Catalog.Entry entry = new Catalog.Entry(EntryKind.DASHBOARD, "a", file.toString(), false);
    GrafanaDashboardEndpoints endpoints = new GrafanaDashboardEndpoints(kind -> List.of(entry));
    HttpResponse first = endpoints.list(List.of());

    Files.delete(file);

    assertThat(endpoints.list(List.of())).isEqualTo(first);
  }
}
