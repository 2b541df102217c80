package dev.skew.system.postgres.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Slot;
import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.system.postgres.engine.Wal;
import dev.skew.system.postgres.engine.WalSender;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The queries of postgres_exporter on the WAL: replication, slots, archiving and checkpoints. */
final class WalQueries {
  /** The first hosts of a topology, which are the peers in examples. */
  private static final List<NodeId> PEERS =
      List.of(new NodeId(1, "postgres-1"), new NodeId(2, "postgres-2"));

  private static final String LOGICAL_SLOT = "cdc";
  private static final List<String> WAL_STATUSES =
      List.of("reserved", "extended", "unreserved", "lost");

  /** A stream or a slot of a server. */
  record Row<T>(ServerState state, T item) {}

  /** The lag of the sample {@code queries.yaml}. It also grows while the primary is idle. */
  static final Query<ServerState, ServerState> SAMPLE_LAG =
      Query.<ServerState>single("pg_replication_", Labels.EMPTY)
          .gauge(
              "lag",
              "Seconds since the last replayed commit.",
              state -> state.server().isInRecovery() ? sinceReplay(state) : 0);

  static final Query<ServerState, ServerState> LAG =
      Query.<ServerState>single("pg_replication_", Labels.EMPTY)
          .gauge(
              "lag_seconds",
              "Age of the last replayed commit; 0 if all received WAL is replayed.",
              WalQueries::lag)
          .gauge(
              "last_replay_seconds",
              "Age of the last replayed commit, also on a former standby.",
              WalQueries::sinceReplay)
          .flag(
              "is_replica",
              "Whether the server is a standby.",
              state -> state.server().isInRecovery());

  static final Query<ServerState, ServerState> RECEIVER =
      new Query<ServerState, ServerState>(
              "pg_stat_wal_receiver_",
              PEERS.stream()
                  .map(each -> ofReceiver("postgres-0", Slot.nameFor(each.name())))
                  .toList(),
              (state, row) ->
                  state
                      .server()
                      .receiver()
                      .streamingFrom()
                      .ifPresent(
                          source ->
                              row.accept(
                                  ofReceiver(source.name(), state.server().data().upstreamSlot()),
                                  state)))
          .gauge(
              "flushed_lsn", "Position up to which the received WAL is on disk.", ServerState::lsn)
          .gauge(
              "received_tli",
              "Timeline of that position.",
              state -> state.server().data().wal().timeline().id())
          .eventTime(
              "last_msg_receipt_time",
              "Time of the last message from the primary.",
              state -> state.server().receiver().receiptWallNanos() / 1e9);

  /** A slot without a position has a NULL distance. */
  static final Query<ServerState, Row<Slot>> SLOTS =
      new Query<ServerState, Row<Slot>>(
              "pg_replication_slots_",
              exampleSlots(WalQueries::byDatabase),
              (state, row) ->
                  state
                      .server()
                      .data()
                      .slots()
                      .forEach(
                          each ->
                              row.accept(
                                  byDatabase(each.name(), each.isLogical()),
                                  new Row<>(state, each))))
          .flag(
              "active",
              "Whether a consumer streams from the slot.",
              row -> row.item().activePid() != 0)
          .gauge(
              "pg_wal_lsn_diff",
              "Bytes of WAL that the slot retains.",
              row ->
                  row.item().restartLsn() == 0
                      ? Double.NaN
                      : row.state().lsn() - (double) row.item().restartLsn());

  static final Query<ServerState, ServerState> FILES =
      Query.<ServerState>single("pg_wal_", Labels.EMPTY)
          .gauge(
              "segments",
              "Number of files in pg_wal.",
              state -> (double) state.server().data().wal().segments())
          .gauge(
              "size_bytes",
              "Size of the files in pg_wal.",
              state -> (double) (state.server().data().wal().segments() * Wal.SEGMENT_BYTES));

  static final Query<ServerState, ServerState> ARCHIVER =
      Query.<ServerState>single("pg_stat_archiver_", Labels.EMPTY)
          .counter(
              "archived_count", "Archived WAL files.", state -> state.stat(Stat.ARCHIVED_COUNT))
          .counter(
              "failed_count",
              "Failed attempts to archive a WAL file.",
              state -> state.stat(Stat.ARCHIVE_FAILED_COUNT))
          .gauge(
              "last_archive_age",
              "Seconds since a WAL file was archived; NaN before the first.",
              WalQueries::sinceArchiving);

  static final Query<ServerState, ServerState> CHECKPOINTS =
      Query.<ServerState>single("pg_stat_bgwriter_", Labels.EMPTY)
          .counter(
              "checkpoints_timed_total",
              "Checkpoints after checkpoint_timeout.",
              state -> state.stat(Stat.CHECKPOINTS_TIMED))
          .counter(
              "checkpoints_req_total",
              "Checkpoints for max_wal_size or on request.",
              state -> state.stat(Stat.CHECKPOINTS_REQ))
          .counter(
              "buffers_checkpoint_total",
              "Buffers written by checkpoints.",
              state -> state.stat(Stat.BUFFERS_CHECKPOINT));

  private WalQueries() {}

  /**
   * @param namesSlot whether {@code slot_name} is true. Before 0.20 it has the sender's process ID.
   */
  static Query<ServerState, Row<WalSender>> senders(boolean namesSlot) {
    List<Labels> examples = new ArrayList<>();
    for (NodeId peer : PEERS) {
      String slot = namesSlot ? Slot.nameFor(peer.name()) : "1";
      examples.addAll(List.of(ofSender(peer, slot, true), ofSender(peer, slot, false)));
    }
    return new Query<ServerState, Row<WalSender>>(
            "pg_stat_replication_",
            examples,
            (state, row) -> {
              for (WalSender each : state.server().senders().all()) {
                String slot =
                    namesSlot
                        ? each.slot().map(Slot::name).orElse("")
                        : Integer.toString(each.pid());
                row.accept(
                    ofSender(each.standby(), slot, each.isStreaming()), new Row<>(state, each));
              }
            })
        .gauge(
            "pg_current_wal_lsn_bytes", "The server's own WAL position.", row -> row.state().lsn())
        .gauge(
            "pg_wal_lsn_diff",
            "Bytes that the standby has yet to replay.",
            row ->
                row.item().replayLsn() == 0
                    ? Double.NaN
                    : row.state().lsn() - (double) row.item().replayLsn());
  }

  /** The collector for slots, whose prefix depends on the version. */
  static List<Query<ServerState, ?>> slotCollector(String prefix) {
    List<Labels> slots = exampleSlots(WalQueries::byType);
    List<Labels> statuses =
        slots.stream()
            .flatMap(slot -> WAL_STATUSES.stream().map(each -> slot.with("wal_status", each)))
            .toList();
    return List.of(
        new Query<ServerState, Row<Slot>>(
                prefix,
                slots,
                (state, row) ->
                    eachSlot(state, (labels, slot) -> row.accept(labels, new Row<>(state, slot))))
            .gauge(
                "slot_current_wal_lsn", "The server's own WAL position.", row -> row.state().lsn())
            .flag(
                "slot_is_active",
                "Whether a consumer streams from the slot.",
                row -> row.item().activePid() != 0),
        new Query<ServerState, Long>(
                prefix,
                slots,
                (state, row) ->
                    eachSlot(
                        state,
                        (labels, slot) ->
                            state
                                .server()
                                .checkpointer()
                                .safeWalBytes(slot)
                                .ifPresent(bytes -> row.accept(labels, bytes))))
            .gauge(
                "safe_wal_size_bytes",
                "WAL that can be written before the slot is lost; absent without a limit.",
                Long::doubleValue),
        new Query<ServerState, Slot>(
                prefix,
                statuses,
                (state, row) ->
                    eachSlot(
                        state,
                        (labels, slot) -> {
                          String status = state.server().checkpointer().walStatus(slot);
                          if (!status.isEmpty()) {
                            row.accept(labels.with("wal_status", status), slot);
                          }
                        }))
            .gauge("wal_status", "Availability of the WAL that the slot needs.", slot -> 1));
  }

  private static void eachSlot(ServerState state, BiConsumer<Labels, Slot> row) {
    state
        .server()
        .data()
        .slots()
        .forEach(each -> row.accept(byType(each.name(), each.isLogical()), each));
  }

  private static List<Labels> exampleSlots(BiFunction<String, Boolean, Labels> labels) {
    return Stream.concat(
            PEERS.stream().map(each -> labels.apply(Slot.nameFor(each.name()), false)),
            Stream.of(labels.apply(LOGICAL_SLOT, true)))
        .toList();
  }

  private static Labels byDatabase(String slot, boolean isLogical) {
    return Labels.of("slot_name", slot, "database", isLogical ? Database.NAME : "");
  }

  private static Labels byType(String slot, boolean isLogical) {
    return Labels.of("slot_name", slot, "slot_type", isLogical ? "logical" : "physical");
  }

  private static Labels ofSender(NodeId standby, String slot, boolean isStreaming) {
    return Labels.of(
        "application_name",
        standby.name(),
        "client_addr",
        Hosts.address(standby),
        "slot_name",
        slot,
        "state",
        isStreaming ? "streaming" : "catchup");
  }

  private static Labels ofReceiver(String source, String slot) {
    return Labels.of("upstream_host", source, "slot_name", slot, "status", "streaming");
  }

  /** A standby that receives nothing has nothing left to replay, so a cut link reads 0. */
  private static double lag(ServerState state) {
    Postgres server = state.server();
    return server.isInRecovery()
            && server.data().replayed().lsn() != server.receiver().receivedLsn()
        ? sinceReplay(state)
        : 0;
  }

  private static double sinceReplay(ServerState state) {
    long commitNanos = state.server().replay().lastCommitNanos();
    return commitNanos == 0 ? 0 : Math.max(0, state.secondsSince(commitNanos));
  }

  private static double sinceArchiving(ServerState state) {
    long lastNanos = state.server().statistics().get(Stat.LAST_ARCHIVED);
    return lastNanos == 0 ? Double.NaN : state.secondsSince(lastNanos);
  }
}
