package dev.skew.system.mysql.status;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.world.replica.Gtid;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.SourceChannel;
import dev.skew.world.replica.SqlError;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of {@code performance_schema} about replication and cloning. */
public record ReplicationTables(ServerReport server) {

  public ServerTable<?> cloneStatus() {
    return new ServerTable<>(server.view().cloneStatus().stream().toList())
        .number("ID", c -> 1)
        .text("STATE", c -> c.state().label())
        .text("SOURCE", c -> c.donor() + ":3306")
        .text("DESTINATION", c -> "LOCAL INSTANCE")
        .number("ERROR_NO", c -> c.error().code())
        .text("ERROR_MESSAGE", c -> c.error().text());
  }

  public ServerTable<?> connectionConfiguration() {
    SourceChannel channel = server.view().channel();
    return channel()
        .text("HOST", NodeId::name)
        .number("PORT", s -> ServerConfig.PORT)
        .text("USER", s -> channel.user())
        .text("AUTO_POSITION", s -> channel.autoPosition() ? "1" : "0")
        .text("SSL_ALLOWED", s -> channel.usesTls() ? "YES" : "NO")
        .number("CONNECTION_RETRY_INTERVAL", s -> channel.retryNanos() / SimTime.SECOND)
        .number("CONNECTION_RETRY_COUNT", s -> ReplicaColumns.RETRY_COUNT)
        .text("GET_PUBLIC_KEY", s -> channel.getsPublicKey() ? "YES" : "NO");
  }

  public ServerTable<?> connectionStatus() {
    ReplicaStatus.IoState io = server.status().ioRunning();
    String state =
        switch (io) {
          case YES -> "ON";
          case CONNECTING -> "CONNECTING";
          case NO -> "OFF";
        };
    ServerTable<NodeId> table =
        channel()
            .text("SOURCE_UUID", s -> server.progress().hasConnected() ? s.name() : "")
            .number(
                "THREAD_ID", s -> thread(io != ReplicaStatus.IoState.NO, ProcessList.RECEIVER_ID))
            .text("SERVICE_STATE", s -> state)
            .text("RECEIVED_TRANSACTION_SET", s -> ReplicaColumns.text(server.view().received()));
    return withError(table, s -> server.progress().ioError(), server.view().ioErrorWallNanos());
  }

  public ServerTable<?> applierConfiguration() {
    return channel().number("DESIRED_DELAY", s -> server.node().delaySeconds());
  }

  public ServerTable<?> applierStatus() {
    return channel()
        .text("SERVICE_STATE", s -> applierState())
        .number("REMAINING_DELAY", s -> ReplicaColumns.remainingDelay().value().apply(server));
  }

  public ServerTable<?> coordinator() {
    ServerTable<NodeId> table =
        channel()
            .number("THREAD_ID", s -> applierThread(ProcessList.COORDINATOR_ID))
            .text("SERVICE_STATE", s -> applierState());
    return withError(table, s -> server.status().lastSqlError(), server.view().sqlErrorWallNanos());
  }

  /** The first worker applies every transaction. */
  public ServerTable<?> workers() {
    int count = server.status().source() == null ? 0 : ProcessList.WORKERS;
    String failed = server.view().failedGtid().map(Gtid::toString).orElse("");
    ServerTable<Integer> table =
        new ServerTable<>(IntStream.range(0, count).boxed().toList())
            .text("CHANNEL_NAME", i -> "")
            .number("WORKER_ID", i -> i + 1)
            .number("THREAD_ID", i -> applierThread(ProcessList.FIRST_WORKER_ID + i))
            .text("SERVICE_STATE", i -> applierState());
    return withError(
            table,
            i -> i == 0 ? server.view().workerError() : SqlError.NONE,
            server.view().sqlErrorWallNanos())
        .text("APPLYING_TRANSACTION", i -> i == 0 ? failed : "");
  }

  /** One row on a replica, and none on another server. */
  private ServerTable<NodeId> channel() {
    List<NodeId> source = Stream.ofNullable(server.status().source()).toList();
    return new ServerTable<>(source).text("CHANNEL_NAME", s -> "");
  }

  private static <T> ServerTable<T> withError(
      ServerTable<T> table, Function<T, SqlError> error, long wallNanos) {
    return table
        .number("LAST_ERROR_NUMBER", row -> error.apply(row).code())
        .text("LAST_ERROR_MESSAGE", row -> error.apply(row).text())
        .text(
            "LAST_ERROR_TIMESTAMP",
            row ->
                error.apply(row).code() == 0
                    ? "0000-00-00 00:00:00.000000"
                    : Dates.format(wallNanos, "%F %T.%6N"));
  }

  private String applierState() {
    return server.status().sqlRunning() ? "ON" : "OFF";
  }

  private @Nullable Long applierThread(long id) {
    return thread(server.status().sqlRunning(), id);
  }

  private static @Nullable Long thread(boolean isRunning, long id) {
    return isRunning ? ProcessList.threadId(id) : null;
  }
}
