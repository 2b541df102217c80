package dev.skew.alerts.search;

import dev.skew.kernel.RandomSource;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds at most one fault of each standing family, such as a lying node, to the faults of another
 * generator. A mutation keeps those of its parent.
 */
record StandingFaults(List<List<FaultKind>> families, Bursts bursts, ScheduleGenerator others)
    implements ScheduleGenerator {

  /** The share of the new runs that have a fault of a family. */
  private static final double SHARE = 0.8;

  /** The generator of a search in bursts. */
  static ScheduleGenerator withSwarms(
      List<FaultKind> kinds, Scenario scenario, int seconds, double lastingShare) {
    List<List<FaultKind>> standing = standingFamilies(kinds);
    List<FaultKind> passing = passing(kinds);
    Bursts bursts = Bursts.of(scenario, seconds, Swarms.MAX_FAULTS - standing.size());
    return new StandingFaults(
        standing, bursts, new Swarms(new LastingFaults(passing, seconds), bursts, lastingShare));
  }

  /** The generator of a search of a system that reacts slowly. */
  static ScheduleGenerator withSlowFaults(
      List<FaultKind> kinds, Scenario scenario, SlowFaults slow) {
    return new StandingFaults(
        standingFamilies(kinds), Bursts.of(scenario, slow.seconds(), Swarms.MAX_FAULTS), slow);
  }

  /** The kinds of which a run can have several faults. */
  static List<FaultKind> passing(List<FaultKind> kinds) {
    return kinds.stream().filter(each -> !isStanding(each)).toList();
  }

  private static List<List<FaultKind>> standingFamilies(List<FaultKind> kinds) {
    return Swarms.byFamily(kinds.stream().filter(StandingFaults::isStanding).toList());
  }

  @Override
  public List<List<ScheduledFault>> openings() {
    return others.openings();
  }

  @Override
  public List<ScheduledFault> generate(RandomSource random) {
    List<ScheduledFault> passing = others.generate(random);
    List<ScheduledFault> faults = new ArrayList<>();
    for (List<FaultKind> family : families) {
      if (passing.isEmpty() || random.nextBoolean(SHARE)) {
        faults.add(bursts.background(Draws.oneOf(family, random), random));
      }
    }
    faults.addAll(passing);
    return faults;
  }

  @Override
  public List<ScheduledFault> mutate(ScheduleCorpus.Parent parent, RandomSource random) {
    Schedule passing = parent.schedule().without(each -> isStanding(each.kind()));
    if (passing.faults().isEmpty()) {
      return generate(random);
    }
    List<ScheduledFault> faults = new ArrayList<>(parent.schedule().faults());
    faults.removeAll(passing.faults());
    faults.addAll(others.mutate(parent.withSchedule(passing), random));
    return faults;
  }

  private static boolean isStanding(FaultKind kind) {
    return kind.family().isStanding();
  }
}
