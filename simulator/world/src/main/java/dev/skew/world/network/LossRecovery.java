package dev.skew.world.network;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import org.jspecify.annotations.Nullable;

/**
 * TCP loss detection and retransmission as in Linux 6 with its defaults: SACK, RACK and tail loss
 * probes (RFC 8985; {@code tcp_recovery.c}, {@code tcp_schedule_loss_probe}), the retransmission
 * timer with exponential backoff (RFC 6298; {@code tcp_enter_loss}), collapsing of small
 * retransmitted segments ({@code tcp_retrans_try_collapse}), and timestamp-based undo of spurious
 * retransmissions (RFC 3522). It omits F-RTO's preference for new data and SACK compression.
 */
final class LossRecovery implements EventTarget {

  private static final long PROBE_SLACK_NANOS = 2_000_000;
  private static final int MAX_RETRIES = 15; // net.ipv4.tcp_retries2
  private static final int DUPLICATE_THRESHOLD = 3;
  private static final long NONE = -1;

  private enum State {
    OPEN,
    RECOVERY,
    LOSS
  }

  private enum Timer {
    NONE,
    LOSS_PROBE,
    REORDERING,
    RETRANSMISSION
  }

  private final EventQueue queue;
  private final TcpFlow flow;
  private final SegmentRing ring;
  private final RttEstimator roundTrip;
  private final CongestionWindow window;

  private boolean active;
  private State state = State.OPEN;
  private long recoveryEnd; // sequence whose acknowledgment ends the episode
  private long firstRetransmissionNanos = NONE; // in the episode
  private boolean undoable; // the last episode's window reduction has not been undone
  private int unprovenRetransmissions; // of the last episode, not yet proven spurious
  private int retries;
  private long probeEnd = NONE; // SND.NXT at the time of the last tail loss probe
  private boolean probeWasRetransmission;
  private Timer timer = Timer.NONE;
  private long timerHandle;
  private final Rack rack;
  private final RttSample sample = new RttSample();

  LossRecovery(EventQueue queue, TcpFlow flow) {
    this.queue = queue;
    this.flow = flow;
    this.ring = flow;
    this.roundTrip = flow;
    this.window = flow.window;
    this.rack = new Rack(flow, flow);
  }

  boolean isActive() {
    return active;
  }

  void begin() {
    active = true;
    state = State.OPEN;
    retries = 0;
    probeEnd = NONE;
    rack.begin();
    firstRetransmissionNanos = NONE;
  }

  void stop() {
    cancelTimer();
  }

  /** No more acknowledgments will arrive, so ensure that a timer detects it. */
  void onReceiverClosed() {
    if (timer == Timer.NONE && !ring.isEmpty()) {
      arm(Timer.RETRANSMISSION, roundTrip.rtoNanos());
    }
  }

  // ---- sending

  /** Sends pending data as far as the window allows. */
  void sendPending() {
    int outBefore = ring.countPacketsOut();
    boolean sent = false;
    while (flow.hasPending()) {
      int room = window.packets() - ring.countPacketsInFlight();
      if (room <= 0) {
        break;
      }
      int before = ring.countPacketsInFlight();
      flow.sendNextPending(room);
      int after = ring.countPacketsInFlight();
      window.onSent(after - before, after);
      sent = true;
    }
    if (sent) {
      onNewDataSent(outBefore);
    }
  }

  /** Sets the timer after new data, as {@code tcp_event_new_data_sent} and its callers do. */
  void onNewDataSent(int packetsOutBefore) {
    if (canProbe()) {
      armProbe(remainingRtoNanos());
    } else if (packetsOutBefore == 0) {
      arm(Timer.RETRANSMISSION, roundTrip.rtoNanos());
    } else if (timer == Timer.LOSS_PROBE || timer == Timer.NONE) {
      arm(Timer.RETRANSMISSION, remainingRtoNanos());
    }
  }

  private void retransmitLost() {
    long i = ring.first();
    while (i < ring.next()) {
      if (!ring.at(i).lost) {
        i++;
        continue;
      }
      if (ring.countPacketsInFlight() >= window.packets()) {
        return;
      }
      i = retransmit(i);
      window.onSent(1, ring.countPacketsInFlight());
    }
  }

  /** Retransmits a segment, collapsed with the following small ones that fit its packet. */
  private long retransmit(long first) {
    Segment head = ring.at(first);
    long end = first + 1;
    if (head.packets <= 1) {
      int space = TcpFlow.MAX_SEGMENT_BYTES - head.bytes;
      while (end < ring.next() && fits(ring.at(end), space)) {
        space -= ring.at(end).bytes;
        end++;
      }
    }
    if (firstRetransmissionNanos == NONE) {
      firstRetransmissionNanos = queue.nowNanos();
    }
    detach(end);
    unprovenRetransmissions++;
    flow.transmit(first, end, /* isRetransmission= */ true);
    if (first == ring.first() && timer != Timer.REORDERING) {
      arm(Timer.RETRANSMISSION, roundTrip.rtoNanos());
    }
    return end;
  }

  private static boolean fits(Segment segment, int space) {
    return !segment.acked && segment.packets <= 1 && segment.bytes <= space;
  }

  /** A segment that shared the retransmitted one's packet now counts as its own packet. */
  private void detach(long sequence) {
    if (sequence < ring.next() && ring.at(sequence).packets == 0) {
      ring.at(sequence).packets = 1;
    }
  }

  // ---- acknowledgments

  void onAck(Ack ack) {
    long now = queue.nowNanos();
    long headSentNanos = ring.isEmpty() ? now : ring.at(ring.first()).sentNanos;
    long firstBefore = ring.first();
    int delivered = markAcknowledged(ack, now);
    boolean older = delivered > 0 && rack.sentNanos() <= headSentNanos;
    removeAcknowledged();
    boolean advanced = ring.first() > firstBefore;
    if (ack.duplicate()) {
      onDsack();
    }
    if (advanced) {
      retries = 0;
      onAdvance(ack);
    }
    boolean found = delivered > 0 && findLost(now);
    adjustWindow(delivered, advanced, found);
    if ((advanced || older) && timer != Timer.REORDERING && !ring.isEmpty()) {
      resetTimer();
    }
    if (state != State.OPEN) {
      retransmitLost();
    }
    sendPending();
    finishIfIdle();
  }

  /**
   * Handles a DSACK. If all retransmissions of an episode were spurious, it restores the window
   * ({@code tcp_try_undo_dsack}).
   */
  private void onDsack() {
    if (probeEnd != NONE && probeWasRetransmission) {
      probeEnd = NONE; // a spurious probe does not indicate reordering
      return;
    }
    rack.onSpuriousRetransmission();
    if (undoable && --unprovenRetransmissions == 0) {
      undoable = false;
      window.undo();
      clearLostMarks();
      open();
    }
  }

  private void adjustWindow(int delivered, boolean advanced, boolean newlyLost) {
    if (window.isInRecovery()) {
      window.onRecoveryAck(delivered, ring.countPacketsInFlight(), advanced, newlyLost);
    } else if (advanced) {
      window.onAcked(delivered, ring.first(), ring.next(), ring.countPacketsInFlight());
    }
  }

  private void finishIfIdle() {
    if (!ring.isEmpty()) {
      if (timer == Timer.NONE) {
        arm(Timer.RETRANSMISSION, roundTrip.rtoNanos());
      }
    } else if (!flow.hasPending()) {
      cancelTimer();
      active = false;
      flow.resumeFastPath();
    }
  }

  /** Returns the number of newly delivered packets, at least one if any segment was delivered. */
  private int markAcknowledged(Ack ack, long now) {
    boolean any = false;
    boolean inOrder = true;
    int packets = 0;
    sample.begin();
    for (long i = ring.first(); i < ring.next(); i++) {
      Segment segment = ring.at(i);
      if (!segment.isReceivedBy(ack.sentNanos())) {
        inOrder = false;
        continue;
      }
      sample.onArrived(segment, inOrder, now);
      if (!segment.acked) {
        any = true;
        segment.acked = true;
        packets += segment.packets;
        rack.onArrived(segment, i, now);
      }
    }
    long sampleNanos = sample.nanos(now - ack.echoNanos());
    if (sampleNanos != RttSample.NONE) {
      roundTrip.sample(sampleNanos, ring.first(), ring.next());
    }
    return any ? Math.max(1, packets) : 0;
  }

  private void removeAcknowledged() {
    while (!ring.isEmpty() && ring.at(ring.first()).acked && ring.first() < flow.nextExpected()) {
      ring.removeFirst();
    }
  }

  private void onAdvance(Ack ack) {
    processProbeAck();
    if (state == State.OPEN) {
      return;
    }
    if (ack.echoNanos() < firstRetransmissionNanos) {
      undoable = false;
      window.undo();
      clearLostMarks();
      open();
    } else if (ring.first() >= recoveryEnd) {
      window.onRecovered();
      open();
    }
  }

  /**
   * A retransmitting probe has repaired a loss if later data is acknowledged without a prior DSACK
   * ({@code tcp_process_tlp_ack}).
   */
  private void processProbeAck() {
    if (probeEnd == NONE || ring.first() < probeEnd) {
      return;
    }
    if (!probeWasRetransmission) {
      probeEnd = NONE;
    } else if (ring.first() > probeEnd) {
      probeEnd = NONE;
      if (state == State.OPEN) {
        window.onProbeRepaired();
      }
    }
  }

  private void clearLostMarks() {
    for (long i = ring.first(); i < ring.next(); i++) {
      ring.at(i).lost = false;
    }
  }

  private void open() {
    state = State.OPEN;
    firstRetransmissionNanos = NONE;
  }

  // ---- loss detection

  /**
   * Marks lost segments and arms a timer for undecided ones. Returns whether it found new losses.
   */
  private boolean findLost(long now) {
    boolean found = rack.markLost(now, reorderingWindowNanos());
    if (found && state == State.OPEN) {
      enterRecovery();
    }
    if (rack.waitNanos() > 0) {
      arm(Timer.REORDERING, rack.waitNanos() + PROBE_SLACK_NANOS);
    } else if (timer == Timer.REORDERING) {
      arm(Timer.RETRANSMISSION, remainingRtoNanos());
    }
    return found;
  }

  private long reorderingWindowNanos() {
    boolean isLossCertain = state != State.OPEN || countAckedOutOfOrder() >= DUPLICATE_THRESHOLD;
    return rack.reorderingWindowNanos(isLossCertain);
  }

  private int countAckedOutOfOrder() {
    int count = 0;
    for (long i = ring.first(); i < ring.next(); i++) {
      if (ring.at(i).acked) {
        count++;
      }
    }
    return count;
  }

  private void enterRecovery() {
    state = State.RECOVERY;
    recoveryEnd = ring.next();
    probeEnd = NONE;
    firstRetransmissionNanos = NONE;
    window.onLoss();
    allowUndo();
  }

  private void allowUndo() {
    undoable = true;
    unprovenRetransmissions = 0;
  }

  // ---- timers

  @Override
  public void onEvent(@Nullable Object payload) {
    Timer fired = timer;
    timer = Timer.NONE;
    switch (fired) {
      case NONE -> {}
      case LOSS_PROBE -> onProbeTimer();
      case REORDERING -> onReorderingTimer();
      case RETRANSMISSION -> onRetransmissionTimer();
    }
  }

  private void onProbeTimer() {
    if (probeEnd != NONE) {
      arm(Timer.RETRANSMISSION, remainingRtoNanos());
      return;
    }
    probeWasRetransmission = !flow.hasPending();
    if (probeWasRetransmission) {
      long last = ring.next() - 1;
      while (last > ring.first() && ring.at(last).packets == 0) {
        last--;
      }
      flow.transmit(last, ring.next(), /* isRetransmission= */ true);
    } else {
      flow.sendNextPending(1);
    }
    probeEnd = ring.next();
    arm(Timer.RETRANSMISSION, roundTrip.rtoNanos());
  }

  private void onReorderingTimer() {
    State before = state;
    findLost(queue.nowNanos());
    if (before == State.OPEN && state == State.RECOVERY) {
      window.onLossByTimer(ring.countPacketsInFlight());
    }
    if (state != State.OPEN) {
      retransmitLost();
    }
    if (timer == Timer.NONE) {
      arm(Timer.RETRANSMISSION, remainingRtoNanos());
    }
  }

  private void onRetransmissionTimer() {
    if (retries >= MAX_RETRIES) {
      flow.onRetriesExhausted();
      return;
    }
    boolean alreadyReduced =
        state == State.LOSS ? retries > 0 : state == State.RECOVERY && ring.first() < recoveryEnd;
    retries++;
    probeEnd = NONE;
    markTimedOut(queue.nowNanos());
    state = State.LOSS;
    recoveryEnd = ring.next();
    window.onTimeout(alreadyReduced, ring.countPacketsInFlight());
    if (!alreadyReduced) {
      allowUndo();
    }
    roundTrip.doubleRto();
    retransmitLost();
    if (timer == Timer.NONE) {
      arm(Timer.RETRANSMISSION, roundTrip.rtoNanos());
    }
  }

  /** Marks the head as lost, and all segments sent before the last round trip. */
  private void markTimedOut(long now) {
    long windowNanos = reorderingWindowNanos();
    for (long i = ring.first(); i < ring.next(); i++) {
      Segment segment = ring.at(i);
      boolean recent = rack.remainingNanos(segment, windowNanos, now) > 0;
      if (!segment.acked && (i == ring.first() || !recent)) {
        segment.lost = true;
      }
    }
  }

  private void resetTimer() {
    if (canProbe()) {
      armProbe(roundTrip.rtoNanos());
    } else if (timer == Timer.LOSS_PROBE || timer == Timer.REORDERING) {
      arm(Timer.RETRANSMISSION, remainingRtoNanos());
    } else {
      arm(Timer.RETRANSMISSION, roundTrip.rtoNanos());
    }
  }

  /** A tail loss probe requires that nothing is known to be lost or reordered. */
  private boolean canProbe() {
    return state == State.OPEN && !ring.isEmpty() && countAckedOutOfOrder() == 0;
  }

  /**
   * Arms the loss probe. With a single packet in flight, it also allows for a delayed
   * acknowledgment.
   */
  private void armProbe(long rtoLeftNanos) {
    long extraNanos =
        ring.countPacketsOut() == 1 ? RttEstimator.MIN_VARIANCE_NANOS : PROBE_SLACK_NANOS;
    long nanos = 2 * roundTrip.smoothedNanos() + extraNanos;
    arm(Timer.LOSS_PROBE, Math.min(nanos, rtoLeftNanos));
  }

  private long remainingRtoNanos() {
    Segment head = ring.at(ring.first());
    return Math.max(1, head.sentNanos + roundTrip.rtoNanos() - queue.nowNanos());
  }

  private void arm(Timer kind, long delayNanos) {
    cancelTimer();
    timer = kind;
    timerHandle = queue.schedule(KernelTimer.dueNanos(queue.nowNanos(), delayNanos), this, null);
  }

  private void cancelTimer() {
    if (timer != Timer.NONE) {
      queue.cancel(timerHandle);
      timer = Timer.NONE;
    }
  }
}
