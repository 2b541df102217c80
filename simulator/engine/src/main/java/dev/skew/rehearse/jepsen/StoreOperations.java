package dev.skew.rehearse.jepsen;

import dev.skew.rehearse.jepsen.OpWriter.Op;
import dev.skew.rehearse.jepsen.OpWriter.OpType;
import dev.skew.world.check.CheckKind;
import dev.skew.world.check.CheckOptions;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Writes the operations on one store. Each key of a transaction is a write of its own process. */
final class StoreOperations implements HistoryObserver {

  private static final String RUN_ENDED = "run ended";

  private final String store;
  private final CheckOptions options;
  private final Predicate<String> isRegister;
  private final Processes processes;
  private final OpWriter out;

  /** The open calls, by the ID of the invocation. */
  private final Map<Long, List<OpenCall>> open = new LinkedHashMap<>();

  /** A call that its process has not completed. */
  private record OpenCall(Invocation invocation, RegisterCall call, long process) {}

  /**
   * @param store the name of the workload target
   */
  StoreOperations(
      String store,
      CheckOptions options,
      Predicate<String> isRegister,
      Processes processes,
      OpWriter out) {
    this.store = store;
    this.options = options;
    this.isRegister = isRegister;
    this.processes = processes;
    this.out = out;
  }

  @Override
  public void onInvoked(Invocation invocation) {
    List<OpenCall> calls = new ArrayList<>();
    for (RegisterCall call : RegisterCall.of(invocation.operation())) {
      OpenCall begun = new OpenCall(invocation, call, processes.acquire(sessionOf(invocation)));
      out.write(
          invocation.invokedNanos(), op(begun, OpType.INVOKE, call.argument()), detailsOf(begun));
      calls.add(begun);
    }
    open.put(invocation.id(), calls);
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    Objects.requireNonNull(open.remove(invocation.id()))
        .forEach(each -> complete(each, completion));
  }

  /** If the store promises linearizability, Skew's checker uses even a late acknowledgment. */
  @Override
  public void onLateAnswer(Invocation invocation, Completion completion) {
    if (completion.outcome() == Outcome.OK
        && invocation.operation().isWrite()
        && options.includes(CheckKind.LINEARIZABILITY)) {
      Op late = new Op(OpType.INFO, Edn.keyword("observer"), "late-ok", Edn.NIL);
      out.write(completion.atNanos(), late, identityOf(invocation));
    }
  }

  /** Completes the operations that are still open, with an unknown outcome. */
  void end(long atNanos) {
    Completion unanswered = new Completion(atNanos, Outcome.UNKNOWN, List.of(), 0, RUN_ENDED);
    open.values().forEach(calls -> calls.forEach(each -> complete(each, unanswered)));
    open.clear();
  }

  private void complete(OpenCall ended, Completion completion) {
    boolean isWrite = ended.invocation().operation().isWrite();
    OpType type = typeOf(completion.outcome(), isWrite);
    Edn value =
        type == OpType.OK && !isWrite
            ? RegisterCall.resultOf(completion.values())
            : ended.call().argument();
    List<Edn.Field> details = detailsOf(ended);
    if (!completion.error().isEmpty()) {
      details.add(new Edn.Field("error", Edn.string(completion.error())));
    }
    out.write(completion.atNanos(), op(ended, type, value), details);
    if (type != OpType.INFO) {
      processes.release(sessionOf(ended.invocation()), ended.process());
    }
  }

  /** A read has no effect, so Jepsen's clients let it fail when they get no answer. */
  private static OpType typeOf(Outcome outcome, boolean isWrite) {
    return switch (outcome) {
      case OK -> OpType.OK;
      case FAILED -> OpType.FAIL;
      case UNKNOWN -> isWrite ? OpType.INFO : OpType.FAIL;
    };
  }

  /** Two stores can have the same key, so the exported key includes the store. */
  private Op op(OpenCall open, OpType type, Edn value) {
    Edn key = Edn.string(store + ":" + open.call().key());
    return new Op(type, Edn.number(open.process()), open.call().function(), Edn.vector(key, value));
  }

  private List<Edn.Field> detailsOf(OpenCall open) {
    Invocation invocation = open.invocation();
    List<Edn.Field> details = identityOf(invocation);
    details.add(new Edn.Field("client", Edn.string(invocation.client().name())));
    details.add(new Edn.Field("session", Edn.number(invocation.session())));
    details.add(new Edn.Field("node", Edn.string(invocation.node().name())));
    if (invocation.operation() instanceof Operation.Get get) {
      details.add(new Edn.Field("consistency", Edn.keyword(get.consistency().label())));
    }
    if (!isJudged(open)) {
      details.add(new Edn.Field("judged", Edn.FALSE));
    }
    return details;
  }

  /** Whether Skew's check of linearizability includes a call. */
  private boolean isJudged(OpenCall open) {
    boolean isWeakRead =
        open.invocation().operation() instanceof Operation.Get get
            && !options.linearizes(get.consistency());
    return !isWeakRead && isRegister.test(open.call().key());
  }

  private List<Edn.Field> identityOf(Invocation invocation) {
    List<Edn.Field> fields = new ArrayList<>();
    fields.add(new Edn.Field("system", Edn.string(store)));
    fields.add(new Edn.Field("id", Edn.number(invocation.id())));
    return fields;
  }

  private Processes.Session sessionOf(Invocation invocation) {
    return new Processes.Session(store, invocation.client(), invocation.session());
  }
}
