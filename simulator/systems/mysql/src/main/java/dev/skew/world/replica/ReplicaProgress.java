package dev.skew.world.replica;

import org.jspecify.annotations.Nullable;

/**
 * The part of {@code SHOW REPLICA STATUS} that {@link ReplicaStatus} lacks.
 *
 * @param hasConnected whether this process has reached its current source, and so knows its id
 * @param read how far the receiver has read the source's log
 * @param executed how far the applier has executed the source's log
 * @param relayBytes the size of the transactions that wait in the relay log
 * @param remainingDelayNanos null unless the applier waits for {@code SOURCE_DELAY}
 * @param ioError the receiver's last error, including a failure to connect
 * @param receiver null if the thread is stopped
 * @param applier null if the thread is stopped
 */
public record ReplicaProgress(
    boolean hasConnected,
    LogPosition read,
    LogPosition executed,
    long relayBytes,
    @Nullable Long remainingDelayNanos,
    SqlError ioError,
    ServerThread.@Nullable State receiver,
    ServerThread.@Nullable State applier) {}
