package dev.skew.training.course;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.UpdateFacts;
import dev.skew.rehearse.drill.UserImpact;
import java.util.List;
import java.util.Locale;

/** Status updates change no run, so one play can be scored with any of them. */
public final class Updates {

  private Updates() {}

  /** A complete update with the text "x", which promises the next one in ten minutes. */
  public static Remark at(long nanos, String impact, String status) {
    return at(
        nanos,
        UserImpact.Level.valueOf(impact.toUpperCase(Locale.ROOT)),
        UpdateFacts.Status.valueOf(status.toUpperCase(Locale.ROOT)));
  }

  static Remark at(long nanos, UserImpact.Level impact, UpdateFacts.Status status) {
    return at(nanos, new UpdateFacts(impact, status, nanos + 10 * SimTime.MINUTE));
  }

  static Remark at(long nanos, UpdateFacts facts) {
    return new Remark(Remark.Kind.STATUS_UPDATE, Responder.NAME, nanos, "x", "", facts);
  }

  /** The score of a play whose responder had posted only these updates. */
  public static Score scoreWith(PlayedDrill played, List<Remark> updates) {
    DrillLog log = played.log();
    return Score.of(
        played.monitor(),
        played.report(),
        new DrillLog(
            log.claims(),
            log.hints(),
            log.injections(),
            log.hintLevels(),
            log.typed(),
            updates,
            log.stoppedNanos()));
  }
}
