package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.Experiment.Partition;
import dev.skew.system.etcd.fidelity.Experiment.Recorded;
import dev.skew.system.etcd.fidelity.Experiment.SlowMember;
import java.util.ArrayList;
import java.util.List;

/** Control experiments, which have no recording but are needed to check a behavior. */
final class Controls {

  private Controls() {}

  static List<Experiment> of(List<Experiment> recorded) {
    List<Experiment> controls = new ArrayList<>();
    for (Experiment experiment : recorded) {
      if (experiment instanceof Partition partition && controls.isEmpty()) {
        controls.add(withOtherPreVote(partition));
      }
    }
    boolean slowLeader =
        recorded.stream().anyMatch(one -> one instanceof SlowMember slow && slow.slowLeader());
    for (Experiment experiment : recorded) {
      if (experiment instanceof SlowMember slow && !slowLeader) {
        slowLeader = true;
        controls.add(
            new SlowMember(
                named(slow.recorded(), "slow leader"),
                slow.cluster(),
                slow.reorder(),
                /* slowLeader= */ true,
                List.of(new Experiment.Block("put", "leader", 50, 0, 0))));
      }
    }
    return controls;
  }

  private static Partition withOtherPreVote(Partition partition) {
    return new Partition(
        named(partition.recorded(), "pre-vote"),
        partition.cluster().withPreVote(!partition.cluster().preVote()),
        partition.isolated(),
        partition.leaderSide(),
        partition.seconds());
  }

  private static Recorded named(Recorded original, String difference) {
    return new Recorded(
        "control: " + difference + " of " + original.name(), original.columns(), 0, List.of());
  }
}
