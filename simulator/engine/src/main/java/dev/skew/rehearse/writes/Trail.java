package dev.skew.rehearse.writes;

import dev.skew.rehearse.writes.WriteProtocol.Requirement;
import dev.skew.rehearse.writes.WriteStep.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the trace shows of one write. */
final class Trail {

  /**
   * The timestamp that a write was given.
   *
   * @param server the server that assigned it
   * @param client its client at the same time
   */
  record Stamp(long nanos, Moment server, Moment client) {

    /** How far it is ahead of the true time. */
    long errorNanos() {
      return nanos - server.dateNanos();
    }
  }

  private final List<WriteStep> steps = new ArrayList<>();
  private Optional<Requirement> requirement = Optional.empty();
  private Optional<Stamp> stamp = Optional.empty();
  private Optional<Moment> commit = Optional.empty();

  /** Of the repeated messages between two servers, the first drop and the first arrival remain. */
  void add(WriteStep step) {
    boolean concernsClient = step.kind() == Kind.REQUEST || step.kind() == Kind.REPLY;
    if (concernsClient || steps.stream().noneMatch(each -> isRepeatedBy(each, step))) {
      steps.add(step);
    }
  }

  private static boolean isRepeatedBy(WriteStep earlier, WriteStep later) {
    return earlier.kind() == later.kind()
        && earlier.from().equals(later.from())
        && earlier.node().equals(later.node())
        && (earlier.hasArrived() || !later.hasArrived());
  }

  void onRequest(Optional<Requirement> current) {
    requirement = commit.isPresent() ? requirement : current;
  }

  void onStamped(Stamp next) {
    stamp = stamp.filter(each -> each.nanos() > next.nanos()).or(() -> Optional.of(next));
  }

  void onCommitted(Moment moment) {
    commit = commit.or(() -> Optional.of(moment));
  }

  List<WriteStep> steps() {
    return steps;
  }

  Optional<Requirement> requirement() {
    return requirement;
  }

  /** The latest timestamp of its attempts. */
  Optional<Stamp> stamp() {
    return stamp;
  }

  /** When and where it first had what it needs to be acknowledged. */
  Optional<Moment> commit() {
    return commit;
  }
}
