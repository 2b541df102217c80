package dev.skew.system.service.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.rehearse.incident.metrics.Analysis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ranks the real runs of azamikram/rcd in {@code SERVICE-FAULT/N} below {@code SKEW_SOCK_SHOP}. */
@Tag("soak")
class SockShopIT {
  @Test
  void ranksTheFaultyServiceFirst() throws IOException {
    String root = System.getenv("SKEW_SOCK_SHOP");
    assumeTrue(root != null, "SKEW_SOCK_SHOP does not name the directory of the data set");
    List<Path> runs;
    try (Stream<Path> files = Files.walk(Path.of(root), 3)) {
      runs =
          files.filter(each -> each.endsWith("normal.csv")).map(Path::getParent).sorted().toList();
    }
    assertThat(runs).isNotEmpty();
    int right = 0;
    for (Path run : runs) {
      String cause = Path.of(root).relativize(run).getName(0).toString().replaceFirst("-\\w+$", "");
      String normal = Files.readString(run.resolve("normal.csv"));
      String anomalous = Files.readString(run.resolve("anomalous.csv"));
      String both = order(normal, anomalous);
      System.out.printf(
          "%s: both [%s], one file [%s], anomalous alone [%s]%n",
          Path.of(root).relativize(run), both, order(normal + anomalous), order(anomalous));
      right += both.split(" ", -1)[0].equals(cause) ? 1 : 0;
      // In this normal period, the CPU usage of catalogue rises from 1 to 100, and its latency
      // doubles.
      String disturbed = run.endsWith("payment-mem/3") ? "catalogue" : "";
      assertThat(order(normal)).as("the normal period of %s", run).isEqualTo(disturbed);
    }
    assertThat(right).isGreaterThanOrEqualTo((int) Math.ceil(0.8 * runs.size()));
  }

  private static String order(String... files) {
    return Sheets.order(Analysis.of(Sheets.read(files)));
  }
}
