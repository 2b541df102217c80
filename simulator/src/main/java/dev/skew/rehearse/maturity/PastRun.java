package dev.skew.rehearse.maturity;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.simulation.Report.Verdict;
import dev.skew.world.fault.spi.FaultClass;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a run leaves behind.
 *
 * @param id that no other run has
 * @param scenario the name of its file
 * @param ended by the machine's clock
 * @param verdict null where it was ended before its time
 * @param medal what it has earned as a drill; null where it was none, or has no verdict
 * @param isBroken whether anybody broke anything in it, scenario or trainer
 * @param faults of the drill, in the order in which they began
 * @param figures of the dashboards for every day, by their queries; what was not known is left out
 */
public record PastRun(
    String id,
    String scenario,
    long seed,
    Instant ended,
    @Nullable Verdict verdict,
    @Nullable Medal medal,
    boolean isBroken,
    List<Met> faults,
    Map<String, Double> figures) {

  public PastRun {
    faults = List.copyOf(faults);
    figures = Map.copyOf(figures);
  }

  /**
   * A fault that somebody or something could have told of.
   *
   * @param classes the right words for it
   * @param detection what people have earned by finding it; null where nobody was asked to
   * @param alerts the names of those that fired while it was to be seen
   */
  public record Met(
      @JsonSerialize(contentConverter = StoredFaultClass.ToName.class)
          @JsonDeserialize(contentConverter = StoredFaultClass.FromName.class)
          List<FaultClass> classes,
      @Nullable Medal detection,
      List<String> alerts) {

    public Met {
      classes = List.copyOf(classes);
      alerts = List.copyOf(alerts);
    }
  }
}
