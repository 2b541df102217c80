package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The files that a directory of recordings can contain, with their required columns. */
@SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
enum RecordingFile {
  FAILOVER("A_failover.csv", "experiment,run,n_nodes,net,delay_ms,mode,metric,value_ms,note"),
  PUT_LATENCY("B_put_latency.csv", "n_nodes,net,disk,delay_ms,op,target,value_ms,status"),
  PUT_LATENCY_BLOCKS("B_blocks.csv", "n_nodes,net,disk,delay_ms,op,target,loadavg1"),
  LOSS("C_loss.csv", "n_nodes,delay_ms,loss_pct,target,t_rel_s,value_ms,status"),
  LOSS_BLOCKS("C_blocks.csv", "n_nodes,delay_ms,loss_pct,target,loadavg1"),
  PARTITION_EVENTS(
      "D_partition_events.csv",
      "experiment,run,n_nodes,isolated,pre_vote,minority,delay_ms,dur_s,metric,value_ms,note"),
  PARTITION_OPS(
      "D_partition_ops.csv",
      "experiment,run,n_nodes,isolated,pre_vote,minority,delay_ms,dur_s,side,"
          + "member,op,client_timeout_s,t_rel_partition_s,value_ms,status"),
  SLOW_MEMBER("E_slow_node.csv", "n_nodes,reorder,slow_role,target,t_rel_s,value_ms,status"),
  SLOW_MEMBER_BLOCKS("E_blocks.csv", "n_nodes,reorder,slow_role,target,loadavg1"),
  LEASE("F_lease.csv", "experiment,run,ttl_s,lease,metric,value_ms,note"),
  MOVE_LEADER("G_move_leader.csv", "experiment,run,metric,value_ms,status"),
  WRITER_CRASH("G_timeseries_crash_writer.csv", "experiment,t_rel_s,via,value_ms,status"),
  WRITER_ISOLATE("G_timeseries_isolate_writer.csv", "experiment,t_rel_s,via,value_ms,status");

  private final String fileName;

  private final List<String> columns;

  RecordingFile(String fileName, String header) {
    this.fileName = fileName;

    this.columns = List.of(header.split(",", -1));
  }

  String fileName() {
    return fileName;
  }

  List<String> columns() {
    return columns;
  }

  /** Derives the experiments of this file. Some files only supplement another. */
  Stream<Experiment> experiments(Map<RecordingFile, List<Row>> tables) {
    List<Row> rows = tables.getOrDefault(this, List.of());
    return switch (this) {
      case FAILOVER -> FailoverFile.read(rows);
      case PUT_LATENCY ->
          LatencyFiles.readPutLatency(rows, new HostLoads(PUT_LATENCY_BLOCKS, tables));
      case LOSS -> LatencyFiles.readLoss(rows, new HostLoads(LOSS_BLOCKS, tables));
      case SLOW_MEMBER ->
          LatencyFiles.readSlowMember(rows, new HostLoads(SLOW_MEMBER_BLOCKS, tables));
      case PARTITION_EVENTS ->
          PartitionFiles.read(rows, tables.getOrDefault(PARTITION_OPS, List.of()));
      case PARTITION_OPS ->
          PartitionFiles.read(List.of(), tables.containsKey(PARTITION_EVENTS) ? List.of() : rows);
      case LEASE -> LeaseFiles.readLeases(rows);
      case MOVE_LEADER -> LeaseFiles.readMoveLeader(rows);
      case WRITER_CRASH, WRITER_ISOLATE -> LeaseFiles.readWriter(rows);
      case PUT_LATENCY_BLOCKS, LOSS_BLOCKS, SLOW_MEMBER_BLOCKS -> Stream.empty();
    };
  }

  static List<String> names() {
    return Stream.of(values()).map(RecordingFile::fileName).toList();
  }
}
