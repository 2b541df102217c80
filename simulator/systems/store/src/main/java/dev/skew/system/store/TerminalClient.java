package dev.skew.system.store;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.MergedValue;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.RequestOptions;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.History;
import dev.skew.world.workload.Invocation;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The operators' client of the store: one session, which keeps its causal context between commands.
 *
 * <p>Operations on its own keys enter the history. It only reads the keys of applications, and
 * outside the history, so that looking at a fault does not change the verdict on the application.
 */
final class TerminalClient {

  /** The default {@code --request-timeout} of cqlsh. */
  private static final long TIMEOUT_NANOS = 10 * SimTime.SECOND;

  private static final String TARGET = Workload.Target.STORE.label();

  private final Cluster cluster;
  private final StorePlan plan;
  private final Set<Operation.Put> written = new HashSet<>(); // never iterated
  private @Nullable CheckSuite checks;
  private String context = "";

  TerminalClient(Cluster cluster, StorePlan plan) {
    this.cluster = cluster;
    this.plan = plan;
  }

  void reportTo(CheckSuite suite) {
    checks = suite;
  }

  Optional<Reason> refusal(KeyAction action) {
    if (!(action instanceof KeyAction.Write write)) {
      return Optional.empty();
    }
    if (isOfApplication(write.key())) {
      return Optional.of(StoreReason.APPLICATION_KEY.with(write.key()));
    }
    return write.timestampMicros() == 0 || acceptsTimestamps(write.key())
        ? Optional.empty()
        : Optional.of(StoreReason.TIMESTAMP_IGNORED.with(keyspaceOf(write.key()).name()));
  }

  /** Whether a client's timestamp decides the order of the writes to a key. */
  boolean acceptsTimestamps(String key) {
    return keyspaceOf(key).acceptsClientTimestamps();
  }

  void send(NodeId coordinator, KeyAction action, Answer answer) {
    if (action instanceof KeyAction.Write) {
      cluster.console().onKeyWritten(StoreSystem.ROLE, action.key());
    }
    PendingRequest pending = new PendingRequest(coordinator, action, answer);
    cluster.console().send(coordinator, pending::begin, TIMEOUT_NANOS, pending::complete);
  }

  /** A request from its start to its response. */
  private final class PendingRequest {

    private final NodeId coordinator;
    private final KeyAction action;
    private final Answer answer;

    /** Null for a request outside the history. */
    private @Nullable Invocation invocation;

    PendingRequest(NodeId coordinator, KeyAction action, Answer answer) {
      this.coordinator = coordinator;
      this.action = action;
      this.answer = answer;
    }

    ClientRequest begin(long requestId) {
      ClientRequest request = requestOf(requestId, action);
      if (!isOfApplication(action.key())) {
        invocation = enterInHistory(coordinator, request);
      }
      return request;
    }

    void complete(ClientResponse response) {
      if (!response.context().isEmpty()) {
        context = response.context();
      }
      if (invocation != null) {
        long nowNanos = cluster.queue().nowNanos();
        history()
            .completed(
                invocation,
                new Completion(
                    nowNanos, response.outcome(), response.values(), 0, response.error()));
      }
      KeyAnswer.report(action, response, answer);
    }
  }

  private ClientRequest requestOf(long id, KeyAction action) {
    int copies = keyspaceOf(action.key()).replication().copies();
    long micros = action instanceof KeyAction.Write write ? write.timestampMicros() : 0;
    int valueBytes =
        action instanceof KeyAction.Put put
            ? put.value().getBytes(StandardCharsets.UTF_8).length
            : 0;
    return new ClientRequest(id, operationOf(action, copies), context, valueBytes)
        .with(new RequestOptions(action.level().replicasOf(copies), micros * SimTime.MICROSECOND));
  }

  private static Operation operationOf(KeyAction action, int copies) {
    if (action instanceof KeyAction.Put put) {
      return new Operation.Put(put.key(), put.value());
    }
    return action instanceof KeyAction.Delete
        ? new Operation.Delete(action.key())
        : new Operation.Get(action.key(), action.level().inHistory(copies));
  }

  private Invocation enterInHistory(NodeId coordinator, ClientRequest request) {
    if (request.operation() instanceof Operation.Put put && isAmbiguous(put) && checks != null) {
      checks.onAmbiguousValue(put.key());
    }
    Invocation invocation =
        new Invocation(
            history().nextId(),
            cluster.console().address(),
            /* session= */ 0,
            request.id(),
            coordinator,
            request.operation(),
            /* critical= */ false,
            cluster.queue().nowNanos());
    history().invoked(invocation);
    return invocation;
  }

  /** The checkers recognize a write by its value, but a person can type any value, and twice. */
  private boolean isAmbiguous(Operation.Put put) {
    List<String> value = List.of(put.value());
    return !written.add(put) || !MergedValue.parts(value).equals(value);
  }

  /** Whether a key is a workload's prefix and a number, or has the prefix of a server. */
  private boolean isOfApplication(String key) {
    return cluster.scenario().workloads().stream()
            .filter(each -> each.targetName().equals(TARGET))
            .anyMatch(each -> key.matches(Pattern.quote(each.keys().prefix()) + "[0-9].*"))
        || StoreUse.of(StoreSystem.ROLE, cluster.scenario()).stream()
            .anyMatch(each -> key.startsWith(each.keyPrefix()));
  }

  private KeyspaceSettings keyspaceOf(String key) {
    return plan.settings().keyspaceFor(key);
  }

  private History history() {
    return cluster.history(TARGET);
  }
}
