package dev.skew.training.course;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.scenario.SourceText;
import java.util.List;
import java.util.Objects;

/** Validates a team's Grafana dashboard. The web UI interprets its panels. */
public final class GrafanaDashboard {

  private GrafanaDashboard() {}

  /**
   * Returns compact JSON, without the wrapper of Grafana's HTTP API, under a name that is safe in a
   * URL.
   *
   * @param file its name, for messages
   */
  public static SourceText read(String file, SourceText source) throws BadFileException {
    try {
      JsonNode root =
          JsonText.mapper()
              .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readTree(source.text().replaceFirst("^\uFEFF", ""));
      JsonNode dashboard = root.has("dashboard") ? root.get("dashboard") : root;
      if (!dashboard.path("panels").isArray() && !dashboard.path("rows").isArray()) {
        throw invalid(
            file, 1, 1, "has no panels; export the dashboard from Grafana as classic JSON");
      }
      return new SourceText(
          source.name().replaceFirst("(?i)\\.json$", "").replaceAll("[^\\p{L}\\p{N}_-]+", "-"),
          dashboard.toString());
    } catch (JsonProcessingException e) {
      JsonLocation at = Objects.requireNonNullElse(e.getLocation(), JsonLocation.NA);
      throw invalid(
          file,
          Math.max(1, at.getLineNr()),
          Math.max(1, at.getColumnNr()),
          "invalid JSON; export the dashboard from Grafana again");
    }
  }

  private static BadFileException invalid(String file, int line, int column, String message) {
    return new BadFileException(List.of(new Problem(file, line, column, "", message)));
  }
}
