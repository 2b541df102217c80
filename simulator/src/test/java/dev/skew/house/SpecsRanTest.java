package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@link SpecsRan} detects specs that did not run. */
class SpecsRanTest {

  private static final Instant BUILD_START = Instant.parse("2026-11-01T10:00:00Z");

  private Path sources;
  private Path reports;

  @BeforeEach
  void createOneSpecification(@TempDir Path directory) throws IOException {
    sources = Files.createDirectory(directory.resolve("scala"));
    reports = Files.createDirectory(directory.resolve("reports"));
    Files.createDirectories(sources.resolve("dev/skew"));
    Files.writeString(sources.resolve("dev/skew/QueueSpec.scala"), "class QueueSpec");
  }

  @Test
  void acceptsASpecificationThatRan() throws IOException {
    writeReport(3, BUILD_START.plusSeconds(5));

    assertThat(SpecsRan.problems(SpecsRan.Tier.MODULE, sources, reports, BUILD_START)).isEmpty();
  }

  @Test
  void reportsASpecificationWithoutReport() throws IOException {
    assertThat(SpecsRan.problems(SpecsRan.Tier.MODULE, sources, reports, BUILD_START))
        .singleElement()
        .asString()
        .startsWith("dev.skew.QueueSpec did not run: no report");
  }

  @Test
  void reportsASpecificationWithAStaleReport() throws IOException {
    writeReport(3, BUILD_START.minusSeconds(1));

    assertThat(SpecsRan.problems(SpecsRan.Tier.MODULE, sources, reports, BUILD_START))
        .singleElement()
        .asString()
        .startsWith("dev.skew.QueueSpec did not run in this build");
  }

  @Test
  void reportsASpecificationWithoutTests() throws IOException {
    writeReport(0, BUILD_START.plusSeconds(5));

    assertThat(SpecsRan.problems(SpecsRan.Tier.MODULE, sources, reports, BUILD_START))
        .containsExactly("dev.skew.QueueSpec ran, but holds no tests.");
  }

  @Test
  void acceptsAMissingSourceDirectory() throws IOException {
    assertThat(
            SpecsRan.problems(
                SpecsRan.Tier.MODULE, reports.resolve("absent"), reports, BUILD_START))
        .isEmpty();
  }

  @Test
  void anIntegrationSpecificationNeedsAReportInTheTopModule() throws IOException {
    Files.writeString(sources.resolve("dev/skew/RunIT.scala"), "class RunIT");

    assertThat(SpecsRan.problems(SpecsRan.Tier.INTEGRATION, sources, reports, BUILD_START))
        .singleElement()
        .asString()
        .startsWith("dev.skew.RunIT did not run");
    assertThat(SpecsRan.Tier.INTEGRATION.reportsOf(Path.of("top/world"), Path.of("top")))
        .isEqualTo(Path.of("top/target/failsafe-reports"));
  }

  private void writeReport(int tests, Instant writtenAt) throws IOException {
    Path report = reports.resolve("TEST-dev.skew.QueueSpec.xml");
    Files.writeString(report, "<testsuite name=\"QueueSpec\" tests=\"" + tests + "\"/>");
    Files.setLastModifiedTime(report, FileTime.from(writtenAt));
  }
}
