package dev.skew.world.network;

import dev.skew.kernel.EventQueue;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a connection's link heartbeats and read timeout, but only while a link can lose
 * packets, delivery is stalled or a process is paused. Otherwise they have no effect and are
 * skipped.
 */
final class ReadTimeoutMonitor {

  private final Connection connection;
  private final EventQueue queue;
  private final Link link;
  private final Link reverse;
  private final NetworkHost sender;
  private final NetworkHost receiver;
  private final StreamSettings settings;
  private final long phaseNanos;
  private final long openedNanos;
  private boolean ticking;
  private boolean checking;
  private boolean tickMissed;

  ReadTimeoutMonitor(Connection connection, ChannelStream stream) {
    this.connection = connection;
    this.queue = stream.dispatcher.queue;
    this.link = stream.link;
    this.reverse = stream.reverse;
    this.sender = stream.dispatcher.fabric.host(link.from.node());
    this.receiver = stream.dispatcher.fabric.host(link.to.node());
    this.settings = stream.settings();
    this.phaseNanos = stream.keepAlivePhaseNanos();
    this.openedNanos = queue.nowNanos();
  }

  /** Starts the timers if they are needed and not yet running. */
  void start() {
    if (!isNeeded()) {
      return;
    }
    if (!ticking && settings.keepAliveNanos() > 0) {
      connection.messages().recordActivity(lastSkippedTickNanos());
      scheduleTick();
    }
    if (!checking) {
      checking = true;
      scheduleCheck();
    }
  }

  private boolean isNeeded() {
    return isImpaired()
        || sender.paused
        || receiver.paused
        || !connection.messages().isOnFastPath();
  }

  private boolean isImpaired() {
    return link.isImpaired() || reverse.isImpaired();
  }

  private void onTick(@Nullable Object ignored) {
    ticking = connection.isSenderOpen() && isNeeded();
    if (ticking) {
      scheduleTick();
      tickMissed = sender.paused;
      if (!tickMissed) {
        connection.messages().sendKeepAlive();
      }
    }
  }

  /**
   * A process resumed: a Go ticker buffers one missed tick, and the read timeout may be overdue.
   */
  void onResumed() {
    if (tickMissed && !sender.paused && connection.isSenderOpen()) {
      tickMissed = false;
      connection.messages().sendKeepAlive();
    }
    start();
  }

  private void scheduleTick() {
    ticking = true;
    queue.schedule(nextTickNanos(), this::onTick, null);
  }

  private void onCheck(@Nullable Object ignored) {
    checking = false;
    if (!connection.isReceiverOpen() || receiver.paused) {
      return;
    }
    if (!isNeeded() && settings.keepAliveNanos() > 0 && connection.isSenderOpen()) {
      connection
          .messages()
          .recordActivity(lastSkippedTickNanos()); // ticks were skipped after the fault ended
    }
    long silenceNanos = queue.nowNanos() - connection.messages().lastActivityNanos();
    if (silenceNanos >= settings.readTimeoutNanos()) {
      connection.onReadTimeout();
    } else {
      start();
    }
  }

  private void scheduleCheck() {
    long dueNanos = connection.messages().lastActivityNanos() + settings.readTimeoutNanos();
    queue.schedule(Math.max(dueNanos, queue.nowNanos()), this::onCheck, null);
  }

  /** The last tick that was skipped because it could not have failed. */
  private long lastSkippedTickNanos() {
    long lastTick = nextTickNanos() - settings.keepAliveNanos();
    return Math.max(lastTick, openedNanos);
  }

  private long nextTickNanos() {
    long periodNanos = settings.keepAliveNanos();
    long periods = Math.floorDiv(queue.nowNanos() - phaseNanos, periodNanos) + 1;
    return phaseNanos + periods * periodNanos;
  }
}
