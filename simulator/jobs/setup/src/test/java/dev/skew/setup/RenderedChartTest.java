package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.runs.input.BadInputException;
import dev.skew.setup.source.RenderedChart;
import dev.skew.setup.source.Rendering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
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
}
