package dev.skew.judge.setting;

import dev.skew.judge.statistics.Interval;
import java.util.List;

/** How a setting did on the evidence that took no part in its choice. */
public sealed interface Holdout {

  boolean confirms(Goal goal);

  /**
   * The difference from the current rule on the held-out seeds.
   *
   * @param addedSeconds the increase in undetected time, summed over all faults
   * @param addedSecondsByFault the paired increase for each fault
   */
  record OtherSeeds(
      double addedSeconds, int addedFalsePositives, List<Interval> addedSecondsByFault)
      implements Holdout {

    /** The {@link Effect} of a looser setting already holds on both halves of the seeds. */
    @Override
    public boolean confirms(Goal goal) {
      return goal != Goal.TIGHTEN || isSignificantlyFaster();
    }

    private boolean isSignificantlyFaster() {
      return addedSeconds <= 0
          && addedFalsePositives <= 0
          && addedSecondsByFault.stream().anyMatch(each -> each.high() < 0);
    }
  }

  /**
   * The result once the later period of a history is known.
   *
   * @param noisePages the number of noise pages in the later period
   * @param isAsGoodAsHindsight whether the whole history supports no setting that catches more
   */
  record LaterPeriod(int noisePages, boolean isAsGoodAsHindsight) implements Holdout {

    @Override
    public boolean confirms(Goal goal) {
      return noisePages == 0 && isAsGoodAsHindsight;
    }
  }
}
