package dev.skew.world.host;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayDeque;
import java.util.function.Supplier;

/** The network interface of a host, and the kernel's connection tracking. */
public final class NetworkInterface {

  /** How long a closed connection stays tracked ({@code nf_conntrack_tcp_timeout_time_wait}). */
  static final int TRACKED_SECONDS = 120;

  private final Supplier<NetworkCounters> totals;
  private NetworkCounters atBoot = NetworkCounters.ZERO;
  private NetworkCounters atLastCount = NetworkCounters.ZERO;
  private double errorRatio;
  private double sendErrors;
  private double receiveErrors;

  /** The connections that were closed in each of the last seconds, oldest first. */
  private final ArrayDeque<Long> closed = new ArrayDeque<>(0);

  private long closedCount;

  NetworkInterface(Supplier<NetworkCounters> totals) {
    this.totals = totals;
  }

  public NetworkCounters counters() {
    return totals.get().minus(atBoot);
  }

  /** Whether the link destroys frames now. */
  public boolean hasErrors() {
    return errorRatio > 0;
  }

  public long sendErrors() {
    return (long) sendErrors;
  }

  public long receiveErrors() {
    return (long) receiveErrors;
  }

  /** The tracking entries of closed connections. */
  public long closedConnections() {
    return closedCount;
  }

  /** Sets the fraction of frames that a bad link destroys. The network applies the loss itself. */
  public void setErrorRatio(double ratio) {
    countErrors();
    errorRatio = ratio;
  }

  void onBoot() {
    atBoot = totals.get();
    atLastCount = atBoot;
    sendErrors = 0;
    receiveErrors = 0;
    closed.clear();
    closedCount = 0;
  }

  /** Accounts for one second with the given number of connection attempts. */
  void onSecond(long attempts, long capacity) {
    if (errorRatio > 0) {
      countErrors();
    }
    if (attempts == 0 && closedCount == 0) {
      return;
    }
    if (closed.size() == TRACKED_SECONDS) {
      closedCount -= closed.removeFirst();
      check(closedCount >= 0, "%d closed connections are tracked", closedCount);
    }
    long accepted = Math.max(0, Math.min(attempts, capacity - closedCount));
    closed.addLast(accepted);
    closedCount += accepted;
  }

  private void countErrors() {
    NetworkCounters now = totals.get();
    NetworkCounters added = now.minus(atLastCount);
    atLastCount = now;
    sendErrors += (double) added.sentPackets() * errorRatio;
    receiveErrors += (double) added.receivedPackets() * errorRatio / (1 - errorRatio);
  }
}
