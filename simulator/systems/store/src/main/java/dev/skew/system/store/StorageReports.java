package dev.skew.system.store;

import static dev.skew.system.store.NodetoolSession.TABLE;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.world.fault.Quantities;
import dev.skew.world.meter.DecayingHistogram;
import dev.skew.world.quorum.NodeStatus;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreActivity;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodetool reports about requests, tables and compaction, without fields that are not
 * simulated.
 */
record StorageReports(NodetoolSession session) {

  private static final List<String> PERCENTILES = List.of("50%", "75%", "95%", "98%", "99%", "Max");

  Optional<String> of(String command) throws OptionException {
    NodeStatus status = session.node().status();
    StoreActivity activity = session.node().activity();
    return Optional.ofNullable(
        switch (command) {
          case "tpstats" -> threadPools();
          case "proxyhistograms" ->
              "proxy histograms\n"
                  + percentiles(
                      List.of("Read Latency", "Write Latency"),
                      List.of("(micros)", "(micros)"),
                      List.of(activity.clientReads(), activity.clientWrites()));
          case "tablehistograms", "cfhistograms" -> tableHistograms();
          case "tablestats", "cfstats" -> tableStats();
          case "compactionstats" -> compactions(status);
          case "statusautocompaction" -> status.isCompactionAutomatic() ? "running" : "not running";
          case "getcompactionthroughput" ->
              "Current compaction throughput: "
                  + mebibytes(status.compactionBytesPerSecond())
                  + " MB/s"; // Cassandra's label for MiB/s
          case "gettimeout" ->
              "Current timeout for type %s: %d ms"
                  .formatted(
                      session.args().operand(1),
                      Math.round(
                          (double)
                                  (isWrite(session.args())
                                      ? status.writeTimeoutNanos()
                                      : status.readTimeoutNanos())
                              / SimTime.MILLISECOND));
          default -> null;
        });
  }

  static boolean isWrite(Arguments args) throws OptionException {
    if (!args.operand(1).matches("read|write")) {
      throw args.error("the timeout type must be read or write");
    }
    return args.operand(1).equals("write");
  }

  private static String mebibytes(long bytes) {
    return bytes == OperatorFaults.UNLIMITED_THROUGHPUT
        ? "0"
        : Quantities.number((double) Math.round((double) bytes * 1e6 / (1 << 20)) / 1e6);
  }

  private String threadPools() {
    StorageStatus storage = session.node().storage();
    StoreCounters counters = session.node().counters();
    return pool("Pool Name", "Active", "Pending", "Completed")
        + pool(
            "ReadStage",
            storage.activeReads(),
            storage.pendingReads(),
            sum(each -> each.reads().count()))
        + pool("MutationStage", 0, storage.blockedWrites(), sum(each -> each.writes().count()))
        + pool(
            "CompactionExecutor",
            storage.isCompacting() ? 1 : 0,
            0,
            counters.get(Counter.COMPACTIONS))
        + pool(
            "MemtableFlushWriter",
            storage.isFlushing() ? 1 : 0,
            0,
            sum(StoreActivity.Table::flushes))
        + pool(
            "HintsDispatcher", 0, session.node().hintCount(), counters.get(Counter.HINTS_REPLAYED))
        + "\nMessage type           Dropped\nREAD_REQ     %17d\nMUTATION_REQ %17d\n"
            .formatted(counters.get(Counter.READS_DROPPED), counters.get(Counter.WRITES_DROPPED));
  }

  private static String pool(String name, Object active, Object pending, Object completed) {
    return "%-30s%10s%10s%15s\n".formatted(name, active, pending, completed);
  }

  private long sum(ToLongFunction<StoreActivity.Table> count) {
    return IntStream.range(0, session.settings().keyspaces().size())
        .mapToObj(session.node().activity()::table)
        .mapToLong(count)
        .sum();
  }

  private String percentiles(
      List<String> titles, List<String> units, List<DecayingHistogram> histograms) {
    List<long[]> values =
        histograms.stream()
            .map(
                each ->
                    each.quantiles(
                        session.nowNanos(), new double[] {0.5, 0.75, 0.95, 0.98, 0.99, 1}))
            .toList();
    StringBuilder text = new StringBuilder(row("Percentile", titles) + row("", units));
    for (int i = 0; i < PERCENTILES.size(); i++) {
      int position = i;
      text.append(
          row(PERCENTILES.get(i), values.stream().map(each -> each[position] + ".00").toList()));
    }
    return text.toString();
  }

  private static String row(String title, List<String> cells) {
    return "%-10s".formatted(title)
        + cells.stream().map(each -> "%19s".formatted(each)).collect(Collectors.joining())
        + "\n";
  }

  private String tableHistograms() throws OptionException {
    StringBuilder text = new StringBuilder();
    for (int keyspace : session.keyspaces()) {
      StoreActivity.Table work = session.node().activity().table(keyspace);
      text.append(session.tables().get(keyspace).keyspace() + "/" + TABLE + " histograms\n")
          .append(
              percentiles(
                  List.of("Read Latency", "Write Latency", "SSTables"),
                  List.of("(micros)", "(micros)", ""),
                  List.of(work.reads(), work.writes(), work.sstablesPerRead())));
    }
    return text.toString();
  }

  private String tableStats() throws OptionException {
    List<Integer> keyspaces = session.keyspaces();
    StringBuilder text =
        new StringBuilder("Total number of tables: " + keyspaces.size() + "\n----------------\n");
    for (int keyspace : keyspaces) {
      StorageStatus.Table files = session.tables().get(keyspace);
      StoreActivity.Table work = session.node().activity().table(keyspace);
      text.append(
          "Keyspace: %s\n\tRead Count: %d\n\tWrite Count: %d\n"
              .formatted(files.keyspace(), work.reads().count(), work.writes().count()));
      Stream.of(
              "Table: " + TABLE,
              "SSTable count: " + files.sstables(),
              "Space used (live): " + bytes(files.liveBytes()),
              "Space used (total): " + bytes(files.totalBytes()),
              "Memtable data size: " + bytes(files.memtableBytes()),
              "Memtable switch count: " + work.flushes(),
              "Local read count: " + work.reads().count(),
              "Local read latency: " + mean(work.reads(), 1e3) + " ms",
              "Local write count: " + work.writes().count(),
              "Local write latency: " + mean(work.writes(), 1e3) + " ms",
              "Compacted partition maximum bytes: " + files.maxPartitionBytes(),
              "Average tombstones per slice (last five minutes): "
                  + mean(work.tombstonesPerRead(), 1))
          .forEach(line -> text.append("\t\t").append(line).append('\n'));
      text.append("\n----------------\n");
    }
    return text.toString();
  }

  private String bytes(long bytes) {
    return session.args().has("-H") ? NodetoolSession.size(bytes) : String.valueOf(bytes);
  }

  private String mean(DecayingHistogram histogram, double divisor) {
    return String.format(Locale.ROOT, "%.3f", histogram.mean(session.nowNanos()) / divisor);
  }

  private static String fact(String name, Object value) {
    return "%-32s %s\n".formatted(name, value);
  }

  private String compactions(NodeStatus status) throws OptionException {
    List<StorageStatus.Table> tables = session.tables();
    StringBuilder text =
        new StringBuilder(
            fact(
                "pending tasks",
                tables.stream().mapToInt(StorageStatus.Table::pendingCompactions).sum()));
    tables.stream()
        .filter(each -> each.pendingCompactions() > 0)
        .forEach(
            each -> text.append(fact(each.keyspace() + " " + TABLE, each.pendingCompactions())));
    String throughput = mebibytes(status.compactionBytesPerSecond());
    text.append(fact("compactions completed", session.node().counters().get(Counter.COMPACTIONS)))
        .append(fact("compaction throughput (MiB/s)", throughput.replaceFirst("^\\d+$", "$0.0")));
    status
        .compaction()
        .ifPresent(
            running -> {
              Columns table =
                  new Columns(
                      "compaction type",
                      "keyspace",
                      "table",
                      "completed",
                      "total",
                      "unit",
                      "progress");
              table.add(
                  "Compaction",
                  running.keyspace(),
                  TABLE,
                  bytes(running.mergedBytes()),
                  bytes(running.inputBytes()),
                  "bytes",
                  String.format(
                      Locale.ROOT,
                      "%.2f%%",
                      100.0 * (double) running.mergedBytes() / (double) running.inputBytes()));
              long seconds =
                  (running.inputBytes() - running.mergedBytes())
                      / status.compactionBytesPerSecond();
              text.append(
                  "\n"
                      + table.render(7)
                      + "active compaction remaining time %dh%02dm%02ds\n"
                          .formatted(seconds / 3600, seconds / 60 % 60, seconds % 60));
            });
    return text.toString();
  }
}
