package dev.skew.world.check;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Registers that are linearizable by construction: each operation takes effect between its
 * invocation and completion, except that some time out and may take effect much later. One fault is
 * injected halfway.
 */
final class NoisyRegister {

  /** The injected anomaly and the check that must report it. */
  enum Fault {
    NONE(""),
    STALE_READ("linearizability"),
    LOST_WRITE("acknowledged-writes"),
    SWAPPED_READS("linearizability"),
    PHANTOM("phantom-writes");

    final String caughtBy;

    Fault(String caughtBy) {
      this.caughtBy = caughtBy;
    }

    String caughtBy() {
      return caughtBy;
    }
  }

  private enum Phase {
    INVOKED,
    APPLIED
  }

  private static final class Running {
    final Invocation invocation;
    Phase phase = Phase.INVOKED;
    Outcome outcome = Outcome.OK;
    List<String> found = List.of();

    Running(Invocation invocation) {
      this.invocation = invocation;
    }
  }

  private static final String[] KEYS = {"k0", "k1", "k2"};

  private final HistoryScript script = HistoryScript.ofConsensus();
  private final RandomSource random;
  private final Fault fault;
  private final Map<String, String> state = new TreeMap<>();
  private final @Nullable Running[] sessions = new Running[6];
  private final List<Running> delayedWrites = new ArrayList<>();
  private long writes;

  NoisyRegister(long seed, Fault fault) {
    this.random = new Seed(seed).fork("register", "noisy").random();
    this.fault = fault;
  }

  /** Runs, injects the fault, runs again, and finishes with the state on three replicas. */
  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      step();
    }
    drain();
    injectFault();
    if (fault != Fault.LOST_WRITE) {
      for (int i = 0; i < steps; i++) {
        step();
      }
      drain();
    }
    FakeStore store = new FakeStore();
    state.forEach((key, value) -> store.everywhere(key, value));
    script.finish(store);
  }

  List<String> broken() {
    return script.violatedInvariants();
  }

  List<Violation> violations() {
    return script.violations();
  }

  private void step() {
    int session = random.nextInt(sessions.length);
    Running running = sessions[session];
    if (running == null) {
      sessions[session] = new Running(script.begin("s" + session, randomOperation()));
    } else if (running.phase == Phase.INVOKED) {
      advance(running, session);
    } else {
      script.end(running.invocation, running.outcome, running.found.toArray(new String[0]));
      sessions[session] = null;
    }
    if (!delayedWrites.isEmpty() && random.nextBoolean(0.02)) {
      Running delayed = delayedWrites.remove(random.nextInt(delayedWrites.size()));
      if (apply(delayed) == Outcome.OK && random.nextBoolean(0.5)) {
        script.endLate(delayed.invocation, Outcome.OK);
      }
    }
  }

  private void advance(Running running, int session) {
    boolean isWrite = running.invocation.operation().isWrite();
    if (isWrite && random.nextBoolean(0.1)) {
      boolean happened = random.nextBoolean(0.3);
      if (happened) {
        apply(running);
      } else {
        delayedWrites.add(running);
      }
      script.end(running.invocation, Outcome.UNKNOWN);
      sessions[session] = null;
      return;
    }
    running.outcome = apply(running);
    running.phase = Phase.APPLIED;
  }

  private Outcome apply(Running running) {
    Operation operation = running.invocation.operation();
    String key = operation.keys().get(0);
    String held = state.get(key);
    if (operation instanceof Operation.Get) {
      running.found = held == null ? List.of() : List.of(held);
    } else if (operation instanceof Operation.Put put) {
      state.put(key, put.value());
    } else if (operation instanceof Operation.Delete) {
      state.remove(key);
    } else if (operation instanceof Operation.CompareAndSet write) {
      if (!Objects.equals(held, write.expected())) {
        return Outcome.FAILED;
      }
      state.put(key, write.value());
    } else if (operation instanceof Operation.Transaction transaction) {
      transaction.puts().forEach(put -> state.put(put.key(), put.value()));
    }
    return Outcome.OK;
  }

  private Operation randomOperation() {
    String key = KEYS[random.nextInt(KEYS.length)];
    double kind = random.nextDouble();
    if (kind < 0.5) {
      return new Operation.Get(key, Consistency.LINEARIZABLE);
    }
    String value = "v" + ++writes;
    if (kind < 0.75) {
      return new Operation.Put(key, value);
    }
    if (kind < 0.8) {
      return new Operation.Delete(key);
    }
    if (kind < 0.85) {
      List<Operation.Put> puts = new ArrayList<>();
      puts.add(new Operation.Put(KEYS[0], value + "x"));
      puts.add(new Operation.Put(KEYS[1], value + "y"));
      return new Operation.Transaction(puts);
    }
    return new Operation.CompareAndSet(key, state.get(key), value);
  }

  /** Completes all operations in flight, so that they cannot explain the injected fault. */
  private void drain() {
    for (int i = 0; i < sessions.length; i++) {
      Running running = sessions[i];
      if (running != null) {
        if (running.phase == Phase.INVOKED) {
          running.outcome = apply(running);
        }
        script.end(running.invocation, running.outcome, running.found.toArray(new String[0]));
        sessions[i] = null;
      }
    }
  }

  private void injectFault() {
    switch (fault) {
      case NONE -> {}
      case STALE_READ ->
          script
              .put("a", "k0", "p1")
              .put("a", "k0", "p2")
              .get("b", "k0", "p2")
              .get("c", "k0", "p1");
      case LOST_WRITE -> script.put("a", "k3", "p1").put("b", "k3", "p2");
      case SWAPPED_READS -> {
        script.put("a", "k0", "p1");
        Invocation write = script.beginPut("a", "k0", "p2");
        script.get("b", "k0", "p2").get("c", "k0", "p1");
        script.end(write, Outcome.OK);
      }
      case PHANTOM -> script.getStale("b", "k0", "nobody wrote this");
    }
    state.put("k0", "p2");
    if (fault == Fault.LOST_WRITE) {
      state.put("k3", "p1");
    }
    if (fault == Fault.NONE || fault == Fault.LOST_WRITE || fault == Fault.PHANTOM) {
      script.put("a", "k0", "p2");
    }
  }
}
