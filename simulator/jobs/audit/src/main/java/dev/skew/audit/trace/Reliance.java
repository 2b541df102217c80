package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Part;
import java.util.List;

/** The parts that an alert needs to pass a stage. */
public sealed interface Reliance {
  Reliance NONE = all(List.of());

  /** How the members of a group make up for each other. */
  enum Need {
    ALL,
    /** One is enough, and the loss of the others does no harm. */
    ANY,
    /** The alert is meant for each, such as each of its receivers, but notifies while one works. */
    EACH
  }

  /** A reliance on one part. */
  record Single(Part part) implements Reliance {}

  /** A reliance on several things. A group without members needs nothing. */
  record Group(Need need, List<Reliance> members) implements Reliance {}

  static Reliance on(Part part) {
    return new Single(part);
  }

  static Reliance all(List<Reliance> members) {
    return new Group(Need.ALL, members);
  }

  static Reliance any(List<Reliance> members) {
    return new Group(Need.ANY, members);
  }

  static Reliance each(List<Reliance> members) {
    return new Group(Need.EACH, members);
  }

  default Reliance and(Reliance other) {
    return all(List.of(this, other));
  }
}
