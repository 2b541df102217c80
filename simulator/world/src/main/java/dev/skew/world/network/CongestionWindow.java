package dev.skew.world.network;

/** The number of packets that a TCP sender may have in flight. */
abstract class CongestionWindow {

  static final int INITIAL = 10;

  /** The initial window in bytes. */
  static final int INITIAL_BYTES = INITIAL * TcpFlow.MAX_SEGMENT_BYTES;

  int packets = INITIAL;

  final int packets() {
    return packets;
  }

  /** Records a transmission and the packets in flight after it. */
  abstract void onSent(int sent, int inFlight);

  /** Data was acknowledged in order, outside recovery. */
  abstract void onAcked(int acked, long firstUnacked, long next, int inFlight);

  /** A loss was detected, and recovery begins. */
  abstract void onLoss();

  /** A timer detected the loss, so no acknowledgment follows. */
  abstract void onLossByTimer(int inFlight);

  /** Whether acknowledgments go to {@link #onRecoveryAck} instead of {@link #onAcked}. */
  abstract boolean isInRecovery();

  /**
   * Handles an acknowledgment during recovery.
   *
   * @param delivered packets newly known to have arrived
   * @param advanced whether it acknowledged data in order
   * @param newlyLost whether it revealed a further loss
   */
  abstract void onRecoveryAck(int delivered, int inFlight, boolean advanced, boolean newlyLost);

  /** Recovery is complete. */
  abstract void onRecovered();

  /**
   * The retransmission timer fired.
   *
   * @param alreadyReduced whether the window was already reduced in this episode
   */
  abstract void onTimeout(boolean alreadyReduced, int inFlight);

  /** A tail loss probe repaired a loss. */
  abstract void onProbeRepaired();

  /** Undoes a reduction after a spurious retransmission. */
  abstract void undo();

  /** Restarts the window after an idle period: {@code tcp_slow_start_after_idle}. */
  abstract void onIdle();
}
