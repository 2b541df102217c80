package dev.skew.world.network;

/**
 * CUBIC's congestion window: slow start, then the Reno-friendly region (one more packet per 15/8
 * windows acknowledged, which exceeds the cubic curve at the small windows of request traffic). It
 * grows only while it limits the sender ({@code tcp_is_cwnd_limited}). A loss reduces it to 0.7, at
 * least two packets (RFC 9438). Recovery uses proportional rate reduction (RFC 6937, {@code
 * tcp_cwnd_reduction}): with a small window nothing may follow a retransmission, so losing that
 * causes a timeout.
 */
final class CubicWindow extends CongestionWindow {

  private static final int MINIMUM = 2;
  private static final int UNKNOWN = Integer.MAX_VALUE;

  private int threshold = UNKNOWN;
  private int ackedSinceGrowth;
  private int peakInFlight;
  private boolean limited;
  private long roundEnd;

  private boolean reducing;
  private int reductionDelivered;
  private int reductionSent;

  private int priorWindow = INITIAL;
  private int priorThreshold = UNKNOWN;

  @Override
  void onSent(int sent, int inFlight) {
    reductionSent += sent;
    peakInFlight = Math.max(peakInFlight, inFlight);
    limited |= inFlight >= packets;
  }

  @Override
  void onAcked(int acked, long firstUnacked, long next, int inFlight) {
    if (packets < threshold) {
      if (limited || packets < 2 * peakInFlight) {
        packets += acked;
      }
    } else if (limited) {
      ackedSinceGrowth += acked;
      int needed = Math.max(1, packets * 15 / 8);
      if (ackedSinceGrowth >= needed) {
        ackedSinceGrowth -= needed;
        packets++;
      }
    }
    if (firstUnacked > roundEnd) {
      roundEnd = next;
      peakInFlight = inFlight;
      limited = false;
    }
  }

  @Override
  void onLoss() {
    saveWindow();
    threshold = reduced();
    reducing = true;
    reductionDelivered = 0;
    reductionSent = 0;
  }

  @Override
  void onLossByTimer(int inFlight) {
    onRecoveryAck(1, inFlight, /* advanced= */ false, /* newlyLost= */ false);
  }

  @Override
  boolean isInRecovery() {
    return reducing;
  }

  @Override
  void onRecoveryAck(int delivered, int inFlight, boolean advanced, boolean newlyLost) {
    if (delivered <= 0) {
      return;
    }
    reductionDelivered += delivered;
    int space = threshold - inFlight;
    int send;
    if (space < 0) {
      long dividend = (long) threshold * reductionDelivered + priorWindow - 1;
      send = (int) (dividend / priorWindow) - reductionSent;
    } else {
      send = Math.max(reductionDelivered - reductionSent, delivered);
      if (advanced && !newlyLost) {
        send++;
      }
      send = Math.min(space, send);
    }
    packets = inFlight + Math.max(send, reductionSent == 0 ? 1 : 0);
  }

  @Override
  void onRecovered() {
    if (reducing) {
      packets = threshold;
      reducing = false;
    }
  }

  @Override
  void onTimeout(boolean alreadyReduced, int inFlight) {
    if (!alreadyReduced) {
      saveWindow();
      threshold = reduced();
    }
    reducing = false;
    packets = inFlight + 1;
  }

  @Override
  void onProbeRepaired() {
    threshold = reduced();
    packets = threshold;
  }

  @Override
  void undo() {
    reducing = false;
    packets = Math.max(packets, priorWindow);
    threshold = Math.max(threshold, priorThreshold);
  }

  @Override
  void onIdle() {
    if (threshold != UNKNOWN) {
      threshold = Math.max(threshold, packets - packets / 4);
    }
    packets = Math.min(packets, INITIAL);
  }

  private int reduced() {
    return Math.max(MINIMUM, packets * 717 / 1024);
  }

  private void saveWindow() {
    priorWindow = packets;
    priorThreshold = threshold;
    ackedSinceGrowth = 0;
  }
}
