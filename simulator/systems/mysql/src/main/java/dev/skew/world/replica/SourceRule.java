package dev.skew.world.replica;

import dev.skew.world.topology.NodeId;

/** The statements that change a replica's source. Unlike MySQL Shell, they do nothing else. */
record SourceRule(
    ServerContext context,
    ServerState state,
    ReceiverRule receiver,
    ApplierRule applier,
    TakeoverRule takeover) {

  /**
   * {@code CHANGE REPLICATION SOURCE TO} (manual 13.4.2.3). It deletes the relay log unless the
   * applier runs. Without auto-position, a new source is read from the start of its first file.
   */
  void change(ServerOrder.ChangeChannel change) {
    NodeId former = state.source().orElse(null);
    NodeId source = change.source() == null ? former : change.source();
    boolean isMoved = source != null && !source.equals(former);
    if (change.channel().autoPosition()) {
      state.position = null;
    } else if (change.position() != null) {
      state.position = change.position();
    } else if (isMoved && !context.settings.server().managedConfiguration()) {
      state.position = LogPosition.UNKNOWN;
    } else if (state.channel.autoPosition()) {
      state.position = applier.executedPosition();
    }
    if (applier.isRunning() && !context.settings.server().managedConfiguration()) {
      takeover.abort();
      receiver.stop();
      applier.resetReadPosition();
    } else {
      discard();
    }
    state.channel = change.channel();
    state.isChannelNew |= former == null && !context.settings.server().legacyProtocol();
    if (change.source() != null) {
      state.setSource(source);
      state.member = true;
      context.record(new ReplicaEvent.Followed(context.self, change.source(), former));
    }
  }

  void reset(boolean isAll) {
    discard();
    if (state.position != null) {
      state.position = LogPosition.UNKNOWN;
    }
    if (isAll) {
      boolean hadSource = state.source().isPresent();
      state.removeSource();
      if (hadSource) {
        state.delayNanos = 0;
        context.record(new ReplicaEvent.SourceReset(context.self));
      }
    }
  }

  private void discard() {
    takeover.abort();
    receiver.stop();
    applier.stop();
    applier.discardRelay();
    receiver.clearError();
    applier.clearError();
  }
}
