package dev.skew.training.course;

import dev.skew.rehearse.simulation.DataLoss;
import dev.skew.world.check.LossCause;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the lesson that explains what a run has shown. */
public record RelatedLessons(Course course) {

  private static final String FAILOVER = "failover";
  private static final String LOCKS = "locks";

  /** The names of lessons, by the fault that they explain. Never iterated. */
  private static final Map<FaultClass, String> BY_FAULT =
      Map.of(
          FaultClass.CLOCK, "clocks",
          FaultClass.PARTITION, "partition",
          FaultClass.LOSS, "retry-storm",
          FaultClass.RETRY_STORM, "retry-storm",
          FaultClass.VERSIONS, "mixed-versions",
          FaultClass.LIAR, "lying-node",
          FaultClass.RELEASE, "rollback",
          FaultClass.SETTING, "rollback",
          FaultClass.SLOW_SERVICE, "evidence",
          FaultClass.FAILING_SERVICE, "evidence");

  /**
   * The lesson on the way in which data was lost, or else on the latest fault that has one.
   *
   * @param faults the classes of the run's faults, earliest first
   */
  public Optional<CourseLesson> find(List<FaultClass> faults, Optional<DataLoss> loss) {
    List<String> names = new ArrayList<>();
    for (FaultClass fault : faults) {
      Optional.ofNullable(BY_FAULT.get(fault.general().orElse(fault))).ifPresent(names::add);
    }
    loss.flatMap(each -> nameFor(each, faults)).ifPresent(names::add);
    Collections.reverse(names);
    return names.stream().flatMap(name -> course.findLesson(name).stream()).findFirst();
  }

  /** A late retry also discards writes, so the lesson on clocks needs a wrong clock. */
  private static Optional<String> nameFor(DataLoss loss, List<FaultClass> faults) {
    Map<LossCause, Long> causes = loss.causes();
    if (causes.containsKey(LossCause.FAILOVER) || causes.containsKey(LossCause.WRONG_LEADER)) {
      return Optional.of(FAILOVER);
    }
    boolean hasWrongClock =
        faults.stream().anyMatch(each -> each.general().orElse(each).equals(FaultClass.CLOCK));
    if (causes.containsKey(LossCause.DISCARDED) && hasWrongClock) {
      return Optional.ofNullable(BY_FAULT.get(FaultClass.CLOCK));
    }
    return loss.updates().lost() > 0 ? Optional.of(LOCKS) : Optional.empty();
  }
}
