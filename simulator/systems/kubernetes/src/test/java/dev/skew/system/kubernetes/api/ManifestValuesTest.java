package dev.skew.system.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.YamlData;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestValuesTest {
  @ParameterizedTest
  @CsvSource({"250m, 250m", "0.5, 500m", "2, 2", "2000m, 2", ".1, 100m"})
  void cpusAreReadAndWrittenCanonically(String text, String canonical) {
    assertThat(Quantity.cpu(Quantity.parseMillis(text))).isEqualTo(canonical);
  }

  @ParameterizedTest
  @CsvSource({
    "512Mi, 512Mi",
    "1024Mi, 1Gi",
    "1.5Gi, 1536Mi",
    "128M, 128M",
    "1G, 1G",
    "1e3, 1k",
    "0, 0",
    "16281Mi, 16281Mi"
  })
  void bytesAreReadAndWrittenCanonically(String text, String canonical) {
    assertThat(Quantity.bytes(Quantity.parseUnits(text))).isEqualTo(canonical);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1", "1GB", "1 Gi", "1e99", "1K"})
  void otherQuantitiesAreRejected(String text) {
    assertThatThrownBy(() -> Quantity.parseUnits(text)).hasMessageContaining("quantity");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "*/5 * * * *|2026-01-01T00:05:00Z|2026-01-01T00:00:00Z",
        "@daily|2026-01-02T00:00:00Z|2026-01-01T00:00:00Z",
        "30 9-17/4 * * MON-fri|2026-01-01T09:30:00Z|2025-12-31T17:30:00Z",
        "0 0 15 * 5|2026-01-02T00:00:00Z|2025-12-26T00:00:00Z",
        "0 0 29 feb *|2028-02-29T00:00:00Z|2024-02-29T00:00:00Z",
        "10/20,7 * * * *|2026-01-01T00:07:00Z|2025-12-31T23:50:00Z"
      })
  void aScheduleHasANextAndALastTime(String text, Instant next, Instant last) {
    long now = Instant.parse("2026-01-01T00:00:30Z").getEpochSecond();

    assertThat(new Schedule(text).after(now)).isEqualTo(next.getEpochSecond());
    assertThat(new Schedule(text).notAfter(now)).isEqualTo(last.getEpochSecond());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "* * * *",
        "60 * * * *",
        "*/0 * * * *",
        "5-1 * * * *",
        "0 0 31 4 *",
        "0 0 * * 7"
      })
  void otherSchedulesAreRejected(String text) {
    assertThatThrownBy(() -> new Schedule(text)).hasMessageContaining("must be a schedule");
  }

  @Test
  void aStrategicPatchMergesContainersByNameAndAMergePatchReplacesThem() {
    Object pod =
        YamlData.parse(
            "spec: { nodeName: n, containers: [{ name: a, image: i }, { name: b }, { name: c }] }");
    Object patch =
        YamlData.parse(
            "spec: { nodeName: null, containers: [{ name: a, tty: true }, { name: b, $patch: delete }] }");

    assertThat(Patches.strategic(ObjectKind.POD, pod, patch))
        .isEqualTo(
            YamlData.parse(
                "spec: { containers: [{ name: a, image: i, tty: true }, { name: c }] }"));
    assertThat(Patches.merge(pod, YamlData.parse("spec: { containers: [{ name: a }] }")))
        .isEqualTo(YamlData.parse("spec: { nodeName: n, containers: [{ name: a }] }"));
  }
}
