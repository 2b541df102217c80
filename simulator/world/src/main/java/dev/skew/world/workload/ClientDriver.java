package dev.skew.world.workload;

import dev.skew.kernel.Horizon;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.SequenceMap;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Login;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.kv.RequestOptions;
import dev.skew.world.kv.Weight;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The logic of a client process: it starts operations, sends requests, times out and retries. */
final class ClientDriver {

  /** The number of timed-out requests for which late responses are recognized. */
  private static final int MAX_TRACKED_TIMEOUTS = 10_000;

  private static final int TIMEOUT_BYTES = 250;

  /** clientv3's pause before it repeats a request. */
  private static final long REPEAT_NANOS = 25_000_000;

  /** How often a request without a connection checks for one. */
  private static final long WAIT_FOR_READY_NANOS = 100_000_000;

  /** The round trip to a proxy that refuses a request. */
  private static final long REFUSAL_NANOS = 1_000_000;

  private final ClientSetup setup;
  private final RequestPolicy policy;
  private final ClientTimers timers;
  private final OperationGenerator generator;
  private final LoadSchedule load;
  private final RandomSource criticality;
  private final TargetChooser targets;
  private final @Nullable Failover failover;
  private final @Nullable Connections connections;
  private final Session[] sessions;

  /** Null unless the client updates values, instead of following a mix. */
  private final @Nullable Updater updater;

  private final SequenceMap<PendingOperation> pending = new SequenceMap<>();
  private final Map<Long, Invocation> timedOut = new LinkedHashMap<>();

  private long nextRequestId = 1;
  private int nextSession;
  private int nextSessionOutsideSample;

  private double timeoutFactor = 1;

  /** The ID of the latest operation that is in the history. */
  private long lastRecordedId;

  ClientDriver(ClientSetup setup, ClientTimers timers) {
    this.setup = setup;
    this.policy = setup.profile().requests();
    this.timers = timers;
    String name = setup.id().name();
    generator =
        new OperationGenerator(
            name, setup.profile(), setup.seed().fork("operations", name).random());

    criticality = setup.seed().fork("criticality", name).random();
    targets = new TargetChooser(setup.profile().targetPolicy(), setup.endpoints());
    failover = setup.endpoints().failover().orElse(null);
    connections = failover != null && targets.rotates() ? new Connections(failover) : null;
    sessions = new Session[setup.profile().arrival().sessions()];
    Arrays.setAll(sessions, number -> new Session());
    load = new LoadSchedule(setup, timers, sessions);
    updater =
        setup.updates().map(each -> new Updater(this, setup, each, timers, generator)).orElse(null);
  }

  LoadSchedule load() {
    return load;
  }

  /** Multiplies the timeout of all later attempts; 1 restores the policy's. */
  void scaleTimeouts(double factor) {
    timeoutFactor = factor;
  }

  /** Starts the operation that is due. */
  void onBegin(int sessionNumber) {
    if (!load.isRunning()) {
      return;
    }
    if (sessionNumber == LoadSchedule.OUTSIDE_SAMPLE) {
      begin(Invocation.idOutsideSample(lastRecordedId), nextSessionOutsideSample, generator.next());
      nextSessionOutsideSample = (nextSessionOutsideSample + 1) % sessions.length;
      return;
    }
    sessions[sessionNumber].beginHandle = Session.NONE;
    if (setup.profile().arrival() instanceof Arrival.OpenLoop open) {
      beginNext(nextSession);
      nextSession = (nextSession + 1) % sessions.length;
      load.scheduleAfterBegin(open);
    } else {
      beginNext(sessionNumber);
    }
  }

  private void beginNext(int sessionNumber) {
    if (updater == null) {
      begin(sessionNumber, generator.next());
    } else {
      sessions[sessionNumber].onBegun(timers.nowNanos());
      updater.begin(sessionNumber, () -> load.onEnded(sessionNumber));
    }
  }

  void onResponse(long requestId, ClientResponse response) {
    setup.counters().onReply();
    if (resendIfRetryable(pending.get(requestId), response.error())) {
      return;
    }
    PendingOperation operation = pending.remove(requestId);
    Completion completion =
        new Completion(
            timers.nowNanos(),
            response.outcome(),
            response.values(),
            response.revision(),
            response.error());
    if (operation == null) {
      Invocation late = timedOut.remove(requestId);
      if (late != null) {
        setup.counters().retain(-TIMEOUT_BYTES);
        setup.history().answeredLate(late, completion);
      }
      return;
    }
    stopWaiting(operation);
    timers.cancel(operation.timeoutHandle);
    boolean isFailure =
        failover != null
            ? failover.isFailure(response.error())
            : setup.port().isFailure(response.error());
    setup.counters().onResponse(timers.nowNanos() - operation.sentNanos, response, isFailure);
    Session session = sessions[operation.invocation.session()];
    session.onRow(operation.invocation.operation(), response.writtenNanos());
    if (!response.context().isEmpty()) {
      operation.responseContext = response.context();
      saveContext(operation.invocation, response.context());
    }
    complete(operation, completion);
  }

  /** Handles the timeout of an attempt. */
  void onTimeout(long requestId) {
    PendingOperation operation = pending.remove(requestId);
    // A response at the same virtual time may have come first.
    if (operation != null) {
      if (operation.isWaiting) {
        stopWaiting(operation);
      } else {
        setup.port().cancel(operation.node, requestId);
      }
      setup.counters().timedOut().observeNanos(timers.nowNanos() - operation.sentNanos);
      complete(operation, Completion.timedOut(timers.nowNanos()));
    }
  }

  /** Fails or resends the requests in flight on a broken connection. */
  void onDisconnect(NodeId node) {
    for (PendingOperation operation : pending.values()) {
      // The result of an earlier operation may have made the process exit.
      if (pending.get(operation.requestId) != null
          && operation.node.equals(node)
          && !operation.isWaiting
          && !resendIfRetryable(operation, Completion.CONNECTION_LOST)) {
        pending.remove(operation.requestId);
        timers.cancel(operation.timeoutHandle);
        complete(operation, Completion.unanswered(timers.nowNanos(), Completion.CONNECTION_LOST));
      }
    }
  }

  void onClosed(NodeId node) {
    if (connections != null) {
      connections.onClosed(node);
      onDisconnect(node);
    }
  }

  /** Even a write is safe to send elsewhere, because no server has seen it. */
  void onUnsent(long requestId) {
    PendingOperation operation = pending.get(requestId);
    if (connections != null && operation != null) {
      connections.onClosed(operation.node);
      resendAfter(operation, REPEAT_NANOS);
    }
  }

  /** Sends a request again within its deadline, if the client library does so after this error. */
  private boolean resendIfRetryable(@Nullable PendingOperation operation, String error) {
    if (connections == null
        || operation == null
        || !connections.mayRepeat(operation.invocation.operation(), error)) {
      return false;
    }
    resendAfter(operation, REPEAT_NANOS);
    return true;
  }

  private void resendAfter(PendingOperation operation, long nanos) {
    stopWaiting(operation);
    operation.isWaiting = true;
    operation.resendHandle = timers.resendAt(timers.nowNanos() + nanos, operation);
  }

  private void stopWaiting(PendingOperation operation) {
    if (operation.isWaiting) {
      operation.isWaiting = false;
      timers.cancel(operation.resendHandle);
    }
  }

  /** The node for a request; null if the client fails over and has no connection. */
  private @Nullable NodeId choose(Operation operation, @Nullable NodeId previous) {
    Connections known = connections;
    if (known != null) {
      return targets.nextReady(node -> known.isReady(node, timers.nowNanos()));
    }
    return previous == null ? targets.next(operation) : targets.nextOtherThan(operation, previous);
  }

  /** Ends the wait of an attempt that no node has: sends it, or fails it if it was refused. */
  void onResend(PendingOperation operation) {
    // The attempt may have ended at the same virtual time.
    if (!operation.isWaiting) {
      return;
    }
    operation.isWaiting = false;
    if (operation.refusal.isEmpty()) {
      transmit(operation, choose(operation.invocation.operation(), operation.node));
    } else {
      long id = operation.requestId;
      onResponse(id, new ClientResponse(id, Outcome.FAILED, List.of(), "", 0, operation.refusal));
    }
  }

  /** Starts another attempt after the backoff. */
  void onRetry(PendingOperation operation) {
    if (operation.isInHistory()) {
      setup.history().retried(timers.nowNanos(), operation.invocation, operation.attempts);
    }
    operation.attempts++;
    // A retried write keeps its original context, or it would overwrite versions that its value is
    // not based on.
    if (!operation.invocation.operation().isWrite()) {
      operation.context = contextOf(operation.invocation);
    }
    operation.requestId = nextRequestId++;
    send(operation, choose(operation.invocation.operation(), operation.node));
  }

  /** Starts an operation of the first session, apart from the profile's load. */
  void submit(
      Operation operation,
      Weight weight,
      Login login,
      RequestOptions options,
      boolean critical,
      long timeoutNanos,
      Consumer<Completion> done) {
    // A follower would accept the login, but not the write.
    NodeId leader =
        login == Login.WITHOUT_QUERY && operation.isWrite() ? targets.awaitedLeader() : null;
    if (leader == null && options.needsLeader()) {
      leader = targets.nextLeader();
    }
    NodeId node = leader == null ? choose(operation, null) : leader;
    Invocation invocation = invoke(setup.history().nextId(), 0, operation, critical, node);
    PendingOperation submitted =
        new PendingOperation(invocation, contextOf(invocation), timeoutNanos, done);
    submitted.weight = weight;
    submitted.login = login;
    submitted.options = options;
    begin(submitted, node);
  }

  /** Starts an operation of an update. A write replaces only the versions that its read found. */
  PendingOperation send(int sessionNumber, UpdateStep step, Consumer<Completion> done) {
    Operation operation = step.operation();
    NodeId node = choose(operation, null);
    Invocation invocation =
        invoke(setup.history().nextId(), sessionNumber, operation, step.isCritical(), node);
    boolean followsRead = operation.isWrite() && setup.profile().context() == SessionContext.OF_KEY;
    String context = followsRead ? step.readContext() : contextOf(invocation);
    PendingOperation sent = new PendingOperation(invocation, context, policy.timeoutNanos(), done);
    sent.options = RequestOptions.ofUpdate(policy.workNanos(), step.fencingToken());
    sent.derivation = step.derivation();
    begin(sent, node);
    return sent;
  }

  /** Records an operation that has failed before any request was sent. */
  void fail(int sessionNumber, UpdateStep step, String error) {
    Invocation invocation =
        invoke(setup.history().nextId(), sessionNumber, step.operation(), step.isCritical(), null);
    setup.history().invoked(invocation);
    setup.history().completed(invocation, Completion.failed(timers.nowNanos(), error));
  }

  /** The process has exited, so nobody learns the outcome of the operations in flight. */
  void onExit() {
    for (PendingOperation operation : pending.values()) {
      pending.remove(operation.requestId);
      record(operation, Completion.unanswered(timers.nowNanos(), Completion.CLIENT_EXITED), true);
    }
    for (int i = 0; i < sessions.length; i++) {
      setup.counters().retain(-sessions[i].estimatedBytes());
      sessions[i] = new Session();
    }
    if (connections != null) {
      connections.clear();
    }
  }

  private void begin(int sessionNumber, Operation operation) {
    lastRecordedId = setup.history().nextId();
    begin(lastRecordedId, sessionNumber, operation);
  }

  private void begin(long id, int sessionNumber, Operation operation) {
    boolean critical = nextIsCritical();
    NodeId node = choose(operation, null);
    sessions[sessionNumber].onBegun(timers.nowNanos());
    Invocation invocation = invoke(id, sessionNumber, operation, critical, node);
    PendingOperation generated =
        new PendingOperation(invocation, contextOf(invocation), policy.timeoutNanos(), null);
    generated.options = RequestOptions.ofQuery(policy.workNanos(), /* needsLeader= */ false);
    begin(generated, node);
  }

  boolean nextIsCritical() {
    return criticality.nextBoolean(policy.criticalShare());
  }

  private Invocation invoke(
      long id, int sessionNumber, Operation operation, boolean critical, @Nullable NodeId node) {
    return new Invocation(
        id,
        setup.id(),
        sessionNumber,
        nextRequestId++,
        node == null ? targets.next(operation) : node,
        operation,
        critical,
        timers.nowNanos());
  }

  private void begin(PendingOperation operation, @Nullable NodeId node) {
    if (operation.isInHistory()) {
      setup.history().invoked(operation.invocation);
    }
    if (operation.derivation != null) {
      setup.history().derived(operation.invocation, operation.derivation);
    }
    send(operation, node);
  }

  private void send(PendingOperation operation, @Nullable NodeId node) {
    long timeoutNanos = Horizon.truncate(operation.timeoutNanos * timeoutFactor);
    setup.counters().onSent(operation.attempts > 1, timeoutNanos);
    operation.sentNanos = timers.nowNanos();
    pending.put(operation.requestId, operation);
    operation.timeoutHandle =
        timers.timeOutAt(timers.nowNanos() + timeoutNanos, operation.requestId);
    transmit(operation, node);
  }

  private void transmit(PendingOperation operation, @Nullable NodeId node) {
    if (node == null) {
      resendAfter(operation, WAIT_FOR_READY_NANOS);
      return;
    }
    Invocation invocation = operation.invocation;
    operation.node = node;
    operation.refusal = targets.refusal(invocation.operation(), operation.options).orElse("");
    if (!operation.refusal.isEmpty()) {
      resendAfter(operation, REFUSAL_NANOS);
      return;
    }
    setup
        .port()
        .send(
            node,
            new ClientRequest(
                operation.requestId,
                invocation.operation(),
                operation.context,
                policy.valueBytes(),
                operation.weight,
                operation.login,
                operation.options.withSeen(sessions[invocation.session()].newestWrite())),
            invocation);
  }

  private void saveContext(Invocation invocation, String context) {
    Session session = sessions[invocation.session()];
    switch (setup.profile().context()) {
      case NONE -> {}
      case OF_KEY -> {
        long before = session.estimatedBytes();
        session.putContext(invocation.operation().keys().get(0), context);
        setup.counters().retain(session.estimatedBytes() - before);
      }
      case OF_SESSION -> session.advancePosition(context);
    }
  }

  private String contextOf(Invocation invocation) {
    Session session = sessions[invocation.session()];
    return switch (setup.profile().context()) {
      case NONE -> "";
      case OF_KEY -> session.contextOf(invocation.operation().keys().get(0));
      case OF_SESSION -> session.position();
    };
  }

  private void complete(PendingOperation operation, Completion result) {
    boolean isRejected = operation.derivation != null && result.isFailedComparison();
    if (result.outcome() != Outcome.OK && operation.attempts <= policy.retries() && !isRejected) {
      operation.anyAttemptUnknown |= result.outcome() == Outcome.UNKNOWN;
      long backoffNanos = policy.backoffNanos() << (operation.attempts - 1);
      timers.retryAt(timers.nowNanos() + backoffNanos, operation);
      return;
    }
    Completion completion = overallOutcome(operation, result);
    generator.onCompleted(operation.invocation.operation(), completion);
    record(
        operation, completion, operation.attempts == 1 && completion.outcome() == Outcome.UNKNOWN);
    if (operation.done != null) {
      operation.done.accept(completion);
    } else if (load.isRunning() && foundSiblings(operation, completion)) {
      begin(
          operation.invocation.session(),
          generator.merge(operation.invocation.operation().keys().get(0)));
    } else {
      load.onEnded(operation.invocation.session());
    }
  }

  private void record(PendingOperation operation, Completion completion, boolean mayAnswerLate) {
    if (operation.isInHistory()) {
      if (mayAnswerLate) {
        trackTimeout(operation);
      }
      setup.history().completed(operation.invocation, completion);
    }
  }

  /** A client that sends causal contexts merges the siblings that it reads (Dynamo §4.4). */
  private boolean foundSiblings(PendingOperation operation, Completion completion) {
    return setup.profile().context() == SessionContext.OF_KEY
        && operation.invocation.operation() instanceof Operation.Get
        && completion.outcome() == Outcome.OK
        && completion.values().size() > 1;
  }

  /** A rejection does not resolve an earlier attempt with an unknown outcome. */
  private static Completion overallOutcome(PendingOperation operation, Completion result) {
    if (result.outcome() == Outcome.FAILED && operation.anyAttemptUnknown) {
      return new Completion(
          result.atNanos(), Outcome.UNKNOWN, result.values(), result.revision(), result.error());
    }
    return result;
  }

  private void trackTimeout(PendingOperation operation) {
    if (timedOut.size() == MAX_TRACKED_TIMEOUTS) {
      timedOut.remove(timedOut.keySet().iterator().next());
    } else {
      setup.counters().retain(TIMEOUT_BYTES);
    }
    timedOut.put(operation.requestId, operation.invocation);
  }
}
