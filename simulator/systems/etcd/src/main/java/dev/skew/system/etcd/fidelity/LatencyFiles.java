package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import dev.skew.system.etcd.fidelity.Experiment.Block;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Latency;
import dev.skew.system.etcd.fidelity.Experiment.Recorded;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import dev.skew.system.etcd.fidelity.Experiment.SlowMember;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads {@code B_put_latency.csv}, {@code C_loss.csv} and {@code E_slow_node.csv}, which have one
 * row per request.
 */
final class LatencyFiles {

  private static final List<String> NETS = List.of("emu", "veth");
  private static final List<String> DISKS = List.of("disk", "tmpfs");
  private static final List<String> OPERATIONS = List.of("put", "lin_read", "serial_read");
  private static final List<String> TARGETS = List.of("leader", "follower");
  private static final List<String> SLOW_ROLES = List.of("follower", "leader");
  private static final List<String> SLOW_TARGETS =
      List.of("leader", "follower", "fast_follower", "slow_follower");

  private LatencyFiles() {}

  static Stream<Experiment> readPutLatency(List<Row> rows, HostLoads loads) {
    return RowGroup.of(rows, "n_nodes", "net", "disk", "delay_ms")
        .map(setup -> putLatency(setup, loads));
  }

  static Stream<Experiment> readLoss(List<Row> rows, HostLoads loads) {
    return RowGroup.of(rows, "n_nodes", "delay_ms", "loss_pct").map(setup -> loss(setup, loads));
  }

  static Stream<Experiment> readSlowMember(List<Row> rows, HostLoads loads) {
    return RowGroup.of(rows, "n_nodes", "reorder", "slow_role")
        .map(setup -> slowMember(setup, loads));
  }

  private static Experiment putLatency(RowGroup setup, HostLoads loads) {
    Row first = setup.first();
    Cluster cluster =
        CsvColumns.cluster(first)
            .withHardware(
                first.oneOf("net", NETS).equals("emu"), first.oneOf("disk", DISKS).equals("tmpfs"));
    List<Block> blocks =
        RowGroup.of(setup.rows(), "op", "target").map(block -> backToBack(block, loads)).toList();
    return new Latency(recorded("B", setup, row -> row.text("op")), cluster, blocks);
  }

  private static Experiment loss(RowGroup setup, HostLoads loads) {
    Row first = setup.first();
    Cluster cluster =
        CsvColumns.cluster(first).withLoss(first.numberInRange("loss_pct", 0, 100) / 100);
    return new Latency(recorded("C", setup, row -> "put"), cluster, paced(setup, TARGETS, loads));
  }

  private static Experiment slowMember(RowGroup setup, HostLoads loads) {
    Row first = setup.first();
    Cluster cluster = Cluster.of(CsvColumns.nodes(first), 1);
    boolean reorder = first.integerInRange("reorder", 0, 1) == 1;
    boolean slowLeader = first.oneOf("slow_role", SLOW_ROLES).equals("leader");
    Recorded recorded = recorded("E", setup, row -> "put");
    return new SlowMember(
        recorded, cluster, reorder, slowLeader, paced(setup, SLOW_TARGETS, loads));
  }

  private static Recorded recorded(String letter, RowGroup setup, Function<Row, String> operation) {
    SeriesBuilder series = new SeriesBuilder();
    for (Row row : setup.rows()) {
      String status = row.text("status");
      String failure = status.equals("ok") ? "" : " " + CsvColumns.shortStatus(status);
      series.addMillis(
          operation.apply(row) + " " + row.text("target") + failure, row.number("value_ms"));
    }
    StringBuilder name = new StringBuilder(letter);
    setup.columns().forEach((column, value) -> name.append(" " + column + "=" + value));
    return new Recorded(name.toString(), setup.columns(), 1, series.build());
  }

  private static Block backToBack(RowGroup block, HostLoads loads) {
    Row first = block.first();
    first.oneOf("op", OPERATIONS);
    first.oneOf("target", TARGETS);
    return new Block(
        first.text("op"), first.text("target"), block.rows().size(), 0, loads.of(first));
  }

  /** The puts of each target, at their recorded interval. */
  private static List<Block> paced(RowGroup setup, List<String> targets, HostLoads loads) {
    List<Block> blocks = new ArrayList<>();
    for (RowGroup block : RowGroup.of(setup.rows(), "target").toList()) {
      Row first = block.first();
      first.oneOf("target", targets);
      double interval = intervalMillis(block.rows());
      blocks.add(
          new Block("put", first.text("target"), block.rows().size(), interval, loads.of(first)));
    }
    return blocks;
  }

  /** The median interval between request starts, or 0 if the requests were sent back to back. */
  private static double intervalMillis(List<Row> block) {
    if (block.size() < 2) {
      return 0;
    }
    double[] gaps = new double[block.size() - 1];
    double[] idle = new double[block.size() - 1];
    for (int i = 1; i < block.size(); i++) {
      double gap = 1000 * (block.get(i).number("t_rel_s") - block.get(i - 1).number("t_rel_s"));
      gaps[i - 1] = gap;
      idle[i - 1] = gap - block.get(i - 1).number("value_ms");
    }
    Arrays.sort(gaps);
    Arrays.sort(idle);
    boolean backToBack = Statistics.nearestRank(idle, 50) < 0.1 * Statistics.nearestRank(gaps, 50);
    return backToBack ? 0 : Math.rint(Statistics.nearestRank(gaps, 50));
  }
}
