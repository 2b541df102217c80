package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.source.RenderedChart;
import dev.skew.setup.source.Rendering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RenderedChartTest {

  private static final Rendering WITHOUT_HELM = new Rendering("", List.of(), Optional.empty());

  @Test
  void onlyAnApplicationChartNeedsHelm(@TempDir Path directory) throws IOException {
    Path chart =
        Files.writeString(directory.resolve("Chart.yaml"), "{ name: shop, type: library }");
    List<String> names = List.of(chart.toString());
    assertThat(RenderedChart.among(names, WITHOUT_HELM)).isEmpty();

    Files.writeString(chart, "name: shop");
    assertThatThrownBy(() -> RenderedChart.among(names, WITHOUT_HELM))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("needs helm");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aChartThatFailsKeepsItsFilesAndStopsNoOther(@TempDir Path directory) throws IOException {
    Path helm =
        Files.writeString(
            directory.resolve("helm"),
            """
            #!/bin/sh
            case "$*" in *" bucket "*) echo "Error: nil pointer" >&2; exit 1;; esac
            echo "kind: PrometheusRule"
            """);
    assertThat(helm.toFile().setExecutable(true)).isTrue();
    for (String name : List.of("alerts", "bucket")) {
      Path chart = Files.createDirectory(directory.resolve(name));
      Files.writeString(chart.resolve("Chart.yaml"), "name: " + name);
      Files.writeString(chart.resolve("values.yaml"), "size: 1");
    }
    List<RepositoryFile> files = RepositoryFile.at(directory);
    Rendering rendering = new Rendering(directory.toString(), List.of(), Optional.empty());

    List<RepositoryFile> rendered =
        RenderedChart.substitute(RenderedChart.in(files, rendering), files);

    assertThat(rendered)
        .map(RepositoryFile::path)
        .contains("bucket/values.yaml")
        .doesNotContain("alerts/values.yaml");
    Wiring wiring = Wiring.read(rendered);
    assertThat(wiring.repository().ofKind("PrometheusRule")).hasSize(1);
    assertThat(wiring.unread())
        .singleElement()
        .matches(each -> each.detail().contains("nil pointer"));
  }
}
