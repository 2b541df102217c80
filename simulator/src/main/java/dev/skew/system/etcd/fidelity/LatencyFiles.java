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
import java.util.Map;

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

  static List<Experiment> readPutLatency(
      CsvTable table, Map<String, CsvTable> tables, RecordingProblems problems) {
    List<Experiment> experiments = new ArrayList<>();
    HostLoads loads = HostLoads.read(RecordingFile.PUT_LATENCY_BLOCKS, tables, problems);
    CsvColumns.groups(table.rows(), "n_nodes", "net", "disk", "delay_ms")
        .forEach(
            (columns, rows) -> {
              Row first = rows.get(0);
              Cluster cluster =
                  new Cluster(
                      CsvColumns.nodes(first, problems),
                      CsvColumns.delayMillis(first, problems),
                      0,
                      CsvColumns.preVote(first),
                      CsvColumns.oneOf(first, "net", NETS, problems).equals("emu"),
                      CsvColumns.oneOf(first, "disk", DISKS, problems).equals("tmpfs"));
              List<Block> blocks = new ArrayList<>();
              CsvColumns.groups(rows, "op", "target")
                  .forEach(
                      (key, block) -> {
                        CsvColumns.oneOf(block.get(0), "op", OPERATIONS, problems);
                        CsvColumns.oneOf(block.get(0), "target", TARGETS, problems);
                        blocks.add(
                            new Block(
                                key.getOrDefault("op", ""),
                                key.getOrDefault("target", ""),
                                block.size(),
                                0,
                                loads.of(block.get(0))));
                      });
              Recorded recorded = recorded("B", columns, latencySeries(rows, true, problems));
              experiments.add(new Latency(recorded, cluster, blocks));
            });
    return experiments;
  }

  static List<Experiment> readLoss(
      CsvTable table, Map<String, CsvTable> tables, RecordingProblems problems) {
    List<Experiment> experiments = new ArrayList<>();
    HostLoads loads = HostLoads.read(RecordingFile.LOSS_BLOCKS, tables, problems);
    CsvColumns.groups(table.rows(), "n_nodes", "delay_ms", "loss_pct")
        .forEach(
            (columns, rows) -> {
              Row first = rows.get(0);
              Cluster cluster =
                  Cluster.of(
                          CsvColumns.nodes(first, problems),
                          CsvColumns.delayMillis(first, problems))
                      .withLoss(first.numberInRange("loss_pct", 0, 100, problems) / 100)
                      .withPreVote(CsvColumns.preVote(first));
              Recorded recorded = recorded("C", columns, latencySeries(rows, false, problems));
              experiments.add(
                  new Latency(recorded, cluster, paced(rows, TARGETS, loads, problems)));
            });
    return experiments;
  }

  static List<Experiment> readSlowMember(
      CsvTable table, Map<String, CsvTable> tables, RecordingProblems problems) {
    List<Experiment> experiments = new ArrayList<>();
    HostLoads loads = HostLoads.read(RecordingFile.SLOW_MEMBER_BLOCKS, tables, problems);
    CsvColumns.groups(table.rows(), "n_nodes", "reorder", "slow_role")
        .forEach(
            (columns, rows) -> {
              Row first = rows.get(0);
              Cluster cluster = Cluster.of(CsvColumns.nodes(first, problems), 1);
              boolean reorder = first.integerInRange("reorder", 0, 1, problems) == 1;
              boolean slowLeader =
                  CsvColumns.oneOf(first, "slow_role", SLOW_ROLES, problems).equals("leader");
              Recorded recorded = recorded("E", columns, latencySeries(rows, false, problems));
              experiments.add(
                  new SlowMember(
                      recorded,
                      cluster,
                      reorder,
                      slowLeader,
                      paced(rows, SLOW_TARGETS, loads, problems)));
            });
    return experiments;
  }

  private static Recorded recorded(
      String letter, Map<String, String> columns, List<Series> series) {
    StringBuilder name = new StringBuilder(letter);
    columns.forEach((column, value) -> name.append(' ').append(column).append('=').append(value));
    return new Recorded(name.toString(), columns, 1, series);
  }

  /** The puts of each target, at their recorded interval. */
  private static List<Block> paced(
      List<Row> rows, List<String> targets, HostLoads loads, RecordingProblems problems) {
    List<Block> blocks = new ArrayList<>();
    CsvColumns.groups(rows, "target")
        .forEach(
            (key, block) -> {
              CsvColumns.oneOf(block.get(0), "target", targets, problems);
              blocks.add(
                  new Block(
                      "put",
                      key.getOrDefault("target", ""),
                      block.size(),
                      intervalMillis(block, problems),
                      loads.of(block.get(0))));
            });
    return blocks;
  }

  /** The median interval between request starts, or 0 if the requests were sent back to back. */
  private static double intervalMillis(List<Row> block, RecordingProblems problems) {
    if (block.size() < 2) {
      return 0;
    }
    double[] gaps = new double[block.size() - 1];
    double[] idle = new double[block.size() - 1];
    for (int i = 1; i < block.size(); i++) {
      double gap =
          1000
              * (block.get(i).number("t_rel_s", problems)
                  - block.get(i - 1).number("t_rel_s", problems));
      gaps[i - 1] = gap;
      idle[i - 1] = gap - block.get(i - 1).number("value_ms", problems);
    }
    Arrays.sort(gaps);
    Arrays.sort(idle);
    boolean backToBack = Statistics.nearestRank(idle, 50) < 0.1 * Statistics.nearestRank(gaps, 50);
    return backToBack ? 0 : Math.rint(Statistics.nearestRank(gaps, 50));
  }

  private static List<Series> latencySeries(
      List<Row> rows, boolean withOperation, RecordingProblems problems) {
    SeriesBuilder series = new SeriesBuilder();
    for (Row row : rows) {
      String metric = (withOperation ? row.text("op") : "put") + " " + row.text("target");
      String status = row.text("status");
      double value = row.number("value_ms", problems);
      series.add(
          status.equals("ok") ? metric : metric + " " + CsvColumns.shortStatus(status),
          Series.Unit.MILLIS,
          value);
    }
    return series.build();
  }
}
