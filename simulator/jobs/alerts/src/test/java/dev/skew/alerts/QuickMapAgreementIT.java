package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares quick maps with exhaustive ones. {@code -Dskew.firstSystem=21} draws other systems. */
@Tag("soak")
@Tag(Soak.LONG)
class QuickMapAgreementIT {

  private static final int SYSTEMS = 20;

  /** How many seeds decide whether the exhaustive outcome of a fault varies by seed. */
  private static final int VARYING_SEEDS = 10;

  private final List<String> disagreements = new ArrayList<>();
  private final List<String> hiddenGaps = new ArrayList<>();
  private int faults;

  @Test
  void theyAgreeOnRandomSystemsAndNoCertainGapIsCalledCovered(@TempDir Path directory)
      throws IOException {
    int first = Integer.getInteger("skew.firstSystem", 1);
    for (int seed = first; seed < first + SYSTEMS; seed++) {
      CaseFiles files = new CaseFiles(directory.resolve("system-" + seed));
      RandomSite.write(seed, files);
      compare(files);
      System.out.printf(
          "after system %d, %d of %d faults agree%n", seed, faults - disagreements.size(), faults);
    }

    assertThat(hiddenGaps).isEmpty();
    assertThat(disagreements).hasSizeLessThanOrEqualTo(faults * 2 / 100);
  }

  private void compare(CaseFiles files) throws IOException {
    JsonNode quick = map(files).json();
    JsonNode whole = map(files).exhaustive().json();

    assertThat(quick.at("/map/method").asText()).isEqualTo("quick");
    assertThat(quick.at("/map/faults").findValuesAsText("name"))
        .isEqualTo(whole.at("/map/faults").findValuesAsText("name"));
    for (int i = 0; i < whole.at("/map/faults").size(); i++) {
      JsonNode found = quick.at("/map/faults/" + i);
      JsonNode expected = whole.at("/map/faults/" + i);
      faults++;
      if (!outcome(found).equals(outcome(expected))) {
        String name = expected.get("name").asText();
        String text =
            "%s %s: %s instead of %s"
                .formatted(
                    files.directory().getFileName(), name, describe(found), describe(expected));
        System.out.println(text);
        disagreements.add(text);
        if (outcome(found).equals("pages") && isUncovered(expected, files)) {
          hiddenGaps.add(text);
        }
      }
    }
    System.out.println(
        "verdicts: "
            + quick.get("rules").findValuesAsText("verdict")
            + " and "
            + whole.get("rules").findValuesAsText("verdict"));
  }

  /** Whether a fault pages nobody in any seed, or under some assumed setting. */
  private static boolean isUncovered(JsonNode fault, CaseFiles files) throws IOException {
    return outcome(fault).equals("conditional")
        || (outcome(fault).equals("gap") && neverPages(fault.get("name").asText(), files));
  }

  private static boolean neverPages(String fault, CaseFiles files) throws IOException {
    JsonNode report = map(files).exhaustive().faults(fault).seeds(VARYING_SEEDS).json();
    return MapReports.failure(report, fault).get("pagedRuns").asInt() == 0;
  }

  private static TuneCase map(CaseFiles files) throws IOException {
    return files.tune("rules.yml").onSystem("site.yaml");
  }

  private static String outcome(JsonNode fault) {
    return fault.get("outcome").asText();
  }

  private static String describe(JsonNode fault) {
    return outcome(fault) + " (" + fault.get("reasonText").asText() + ")";
  }
}
