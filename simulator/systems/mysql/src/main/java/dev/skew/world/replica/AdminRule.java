package dev.skew.world.replica;

/** Executes {@link ServerOrder}s. Administrators connect even at the connection limit. */
record AdminRule(
    ServerContext context,
    ServerState state,
    StatementRule statements,
    LockRule locks,
    LeakRule leak,
    DumpRule dumps,
    ReceiverRule receiver,
    ApplierRule applier,
    SourceRule sources,
    CloneRule cloning,
    ConfigRule config,
    SessionRule sessions) {

  void onOrder(ServerOrder order) {
    if (order instanceof ServerOrder.WriteHeartbeat heartbeat) {
      sessions.onHeartbeat(heartbeat.serverId());
    } else if (order instanceof ServerOrder.Execute execute) {
      sessions.onStatement(execute.statement());
    } else if (order instanceof ServerOrder.Kill kill) {
      kill(kill.thread(), kill.isQueryOnly());
    } else if (order instanceof ServerOrder.KillAll kill) {
      context.connections.of(kill.account()).forEach(each -> kill(each, kill.isQueryOnly()));
    } else if (order instanceof ServerOrder.SetVariable set) {
      config.set(set.variable(), set.value(), set.scope());
    } else if (order instanceof ServerOrder.ResetPersist reset) {
      reset.variables().forEach(state.configuration.persisted::remove);
    } else if (order instanceof ServerOrder.SetPlugin set) {
      config.setPlugin(set.plugin(), set.isInstalled());
    } else if (order instanceof ServerOrder.LockAccount lock) {
      lockAccount(lock.account(), lock.isLocked());
    } else if (order instanceof ServerOrder.FlushLogs) {
      state.log.rotate(context.wallNanos());
      dumps.expire();
    } else if (order instanceof ServerOrder.PurgeLogs purge) {
      dumps.purge(purge.beforeFile(), purge.minAgeNanos());
    } else if (order instanceof ServerOrder.Leak start) {
      leak.setInterval(start.intervalNanos());
    } else if (order instanceof ServerOrder.BeginTransaction begin) {
      locks.begin(begin.rowRatio());
    } else if (order instanceof ServerOrder.EndTransaction) {
      locks.end(/* isRolledBack= */ false);
    } else {
      onReplicationOrder(order);
    }
  }

  private void onReplicationOrder(ServerOrder order) {
    if (order instanceof ServerOrder.ChangeSource change) {
      sources.change(new ServerOrder.ChangeChannel(change.source(), state.channel, null));
    } else if (order instanceof ServerOrder.ChangeChannel change) {
      sources.change(change);
    } else if (order instanceof ServerOrder.ResetReplica reset) {
      sources.reset(reset.isAll());
    } else if (order instanceof ServerOrder.AllowAdministrators) {
      state.isAdministratorExempt = state.readOnly;
    } else if (order instanceof ServerOrder.AllowDonors allow) {
      context.donors = allow.donors();
    } else if (order instanceof ServerOrder.CloneFrom clone) {
      sources.reset(/* isAll= */ false);
      cloning.onStatement(clone);
    } else {
      throw new AssertionError("unknown order " + order);
    }
  }

  private void kill(long thread, boolean isQueryOnly) {
    Connection connection = context.connections.withId(thread);
    if (connection != null) {
      kill(connection, isQueryOnly);
    } else if (thread == ServerThread.RECEIVER_ID) {
      receiver.stop();
    } else if (thread == ServerThread.APPLIER_ID) {
      applier.stop();
    }
  }

  /** {@code KILL QUERY} does nothing to an idle connection, even if it holds locks. */
  private void kill(Connection connection, boolean isQueryOnly) {
    if (isQueryOnly) {
      statements.interrupt(connection);
      return;
    }
    context.record(
        new ReplicaEvent.ConnectionKilled(
            context.self, connection.id, connection.account, connection.host));
    if (connection.account == Account.BATCH) {
      locks.end(/* isRolledBack= */ true);
    } else if (connection.account == Account.REPL) {
      dumps.kill(connection);
    } else if (connection.isIdle()) {
      context.connections.close(connection, /* isAborted= */ true);
    } else {
      connection.isAbandoned = true;
      statements.interrupt(connection);
    }
  }

  /** Existing connections of a locked account stay open. */
  private void lockAccount(Account account, boolean isLocked) {
    if (isLocked ? state.lockedAccounts.add(account) : state.lockedAccounts.remove(account)) {
      context.record(new ReplicaEvent.AccountLockSet(context.self, account, isLocked));
    }
  }
}
