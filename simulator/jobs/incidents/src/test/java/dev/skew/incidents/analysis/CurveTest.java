package dev.skew.incidents.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.incidents.analysis.Curve.Point;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CurveTest {

  @Test
  void downsamplingKeepsSpikesAndGaps() {
    List<Point> points = new ArrayList<>();
    for (int at = 0; at < 10_000; at++) {
      points.add(new Point(at, at % 7.0));
    }
    Point spike = new Point(4321, 99.0);
    Point gap = new Point(4322, null);
    points.set(4321, spike);
    points.set(4322, gap);

    assertThat(Curve.Line.of(Curve.RECORDED, points).points())
        .hasSizeLessThanOrEqualTo(400)
        .containsSubsequence(spike, gap);
  }
}
