package dev.skew.world.replica;

/** A client that opens connections at a constant rate and never closes them. */
final class LeakRule {

  private final ServerContext context;
  private final ServerState state;
  private long intervalNanos;
  private long generation;

  LeakRule(ServerContext context, ServerState state) {
    this.context = context;
    this.state = state;
  }

  /** Starts the client or changes its rate. At 0 it exits, which closes its sockets. */
  void setInterval(long nanos) {
    intervalNanos = nanos;
    generation++;
    if (nanos > 0) {
      onTimer(generation);
    } else {
      context
          .connections
          .of(Account.REPORTS)
          .forEach(each -> context.connections.close(each, /* isAborted= */ true));
    }
  }

  /** The leak ends once the account is locked and its last connection is closed. */
  void onTimer(long number) {
    if (number != generation) {
      return;
    }
    context.connections.connect(Account.REPORTS, Account.REPORTS.externalHost());
    if (state.lockedAccounts.contains(Account.REPORTS)
        && context.connections.of(Account.REPORTS).isEmpty()) {
      context.record(new ReplicaEvent.LeakEnded(context.self));
    } else {
      context.setTimer(ReplicaTimer.Kind.LEAK, generation, intervalNanos);
    }
  }
}
