package dev.skew.world.service;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutlierDetectorTest {

  private static final NodeId A = new NodeId(0, "a");
  private static final NodeId B = new NodeId(1, "b");
  private static final NodeId C = new NodeId(2, "c");
  private static final List<NodeId> ALL = List.of(A, B, C);

  private static OutlierDetector detector(double maxFraction) {
    return new OutlierDetector(new OutlierDetector.Settings(true, 2, 30 * SECOND, maxFraction));
  }

  private static void failTwice(OutlierDetector detector, NodeId instance, int second) {
    detector.record(instance, true, ALL.size(), second * SECOND);
    detector.record(instance, true, ALL.size(), second * SECOND);
  }

  @Test
  void aSuccessResetsTheCount() {
    OutlierDetector detector = detector(1);

    List.of(true, false, true).forEach(failed -> detector.record(A, failed, 3, SECOND));

    assertThat(detector.eligible(ALL, SECOND)).isEqualTo(ALL);
  }

  @Test
  void ejectionsEndAtASweepAndGrowUntilTheInstanceStaysHealthy() {
    OutlierDetector detector = detector(1);

    failTwice(detector, A, 1);
    assertThat(detector.eligible(ALL, 39 * SECOND)).containsExactly(B, C);
    assertThat(detector.eligible(ALL, 40 * SECOND)).isEqualTo(ALL);

    failTwice(detector, A, 41);
    assertThat(detector.ejected(109 * SECOND)).isEqualTo(1);
    assertThat(detector.ejected(110 * SECOND)).isZero();

    failTwice(detector, A, 131);
    assertThat(detector.ejected(170 * SECOND)).isZero();
  }

  @Test
  void maximumFractionLimitsEjectionsAfterTheFirst() {
    OutlierDetector detector = detector(0.1);

    ALL.forEach(each -> failTwice(detector, each, 1));

    assertThat(detector.detected()).isEqualTo(3);
    assertThat(detector.eligible(ALL, SECOND)).containsExactly(B, C);
  }

  @Test
  void panicModeUsesEveryInstance() {
    OutlierDetector detector = detector(1);

    List.of(A, B).forEach(each -> failTwice(detector, each, 1));

    assertThat(detector.ejected(SECOND)).isEqualTo(2);
    assertThat(detector.eligible(ALL, SECOND)).isEqualTo(ALL);
  }
}
