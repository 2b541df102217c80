package dev.skew.world.fault;

import dev.skew.kernel.Reason;
import java.util.List;
import java.util.Optional;

/**
 * The names of workloads and keyspaces, as far as commands need them; an empty list where they are
 * not known, and then any name will do.
 */
public record KnownNames(List<String> workloads, List<String> keyspaces) {

  /** Nothing is known. */
  public static final KnownNames NONE = new KnownNames(List.of(), List.of());

  public KnownNames {
    workloads = List.copyOf(workloads);
    keyspaces = List.copyOf(keyspaces);
  }

  /** Why a command is about nobody; empty when it is about somebody. */
  Optional<Reason> refusal(Fault fault) {
    if (fault instanceof Fault.Workload workload) {
      return unknown("workload", workload.name(), workloads);
    }
    if (fault instanceof Mitigation.ClientTimeout timeout) {
      return unknown("workload", timeout.workload(), workloads);
    }
    if (fault instanceof RunbookAct.Merge merge) {
      return unknown("keyspace", merge.keyspace(), keyspaces);
    }
    return Optional.empty();
  }

  private static Optional<Reason> unknown(String what, String name, List<String> known) {
    return name.isEmpty() || known.isEmpty() || known.contains(name)
        ? Optional.empty()
        : Optional.of(Refusal.unknown(what, name, known));
  }
}
