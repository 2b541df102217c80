package dev.skew.world.network;

/**
 * BBR's congestion window (Cardwell et al., BBR: Congestion-Based Congestion Control, 2016; Linux's
 * {@code tcp_bbr.c}). Loss does not signal congestion: recovery uses packet conservation, then
 * restores the window.
 *
 * <p>Request traffic never fills a path, so it stays in startup, with a gain of about 2.9. The
 * later phases are omitted, as is pacing, which at startup's rate delays a request by less than 0.1
 * ms.
 */
final class BbrWindow extends CongestionWindow {

  private static final int MINIMUM = 4;
  private static final int STARTUP_GAIN_PERCENT = 289;

  /** The quantization budget: three bursts, to keep hosts that batch packets busy. */
  private static final int QUANTIZATION_BUDGET = 6;

  private int delivered;
  private int maxInFlight;
  private int priorWindow;
  private boolean inRecovery;
  private boolean justEnteredRecovery;
  private boolean conserving;

  @Override
  void onSent(int sent, int inFlight) {
    maxInFlight = Math.max(maxInFlight, inFlight);
  }

  @Override
  void onAcked(int acked, long firstUnacked, long next, int inFlight) {
    grow(acked);
  }

  private void grow(int acked) {
    if (delivered < INITIAL
        || packets < maxInFlight * STARTUP_GAIN_PERCENT / 100 + QUANTIZATION_BUDGET) {
      packets += acked;
    }
    packets = Math.max(packets, MINIMUM);
    delivered = Math.min(delivered + acked, INITIAL);
  }

  @Override
  void onLoss() {
    saveWindow();
    justEnteredRecovery = true;
    conserving = true;
  }

  /** The window is unchanged until the next acknowledgment. */
  @Override
  void onLossByTimer(int inFlight) {}

  @Override
  boolean isInRecovery() {
    return inRecovery;
  }

  @Override
  void onRecoveryAck(int arrived, int inFlight, boolean advanced, boolean newlyLost) {
    if (arrived <= 0) {
      return;
    }
    if (justEnteredRecovery) {
      packets = inFlight + arrived;
      justEnteredRecovery = false;
      return;
    }
    if (newlyLost) {
      packets = Math.max(1, packets - 1);
    }
    conserving &= !advanced; // for one round trip
    if (conserving) {
      packets = Math.max(packets, inFlight + arrived);
    } else {
      grow(arrived);
    }
  }

  @Override
  void onRecovered() {
    packets = Math.max(packets, priorWindow);
    inRecovery = false;
  }

  @Override
  void onTimeout(boolean alreadyReduced, int inFlight) {
    if (!alreadyReduced) {
      saveWindow();
    }
    justEnteredRecovery = false;
    conserving = false;
    packets = inFlight + 1;
  }

  @Override
  void onProbeRepaired() {}

  @Override
  void undo() {
    onRecovered();
  }

  @Override
  void onIdle() {}

  private void saveWindow() {
    priorWindow = inRecovery ? Math.max(priorWindow, packets) : packets;
    inRecovery = true;
  }
}
