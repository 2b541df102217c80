package dev.skew.rehearse.incident.draft;

import java.util.List;
import java.util.Optional;

/**
 * The meaning of a group of phrases. {@code vocabulary.txt} describes the fields.
 *
 * @param topic two mentions of one topic on the same nodes are the same event
 * @param after empty if it needs no earlier command
 * @param template empty if it only ends faults
 */
record PhraseRule(
    Kind kind, String topic, String system, List<String> ends, String after, String template) {

  static final String ANY = "any";
  static final String REPLICA = "replica";
  static final String SERVICE = "service";

  enum Kind {
    FAULT,
    SYMPTOM,
    ACTION,
    RECOVERY
  }

  boolean isFault() {
    return kind == Kind.FAULT || kind == Kind.SYMPTOM;
  }

  /** The role that it requires, if any. */
  Optional<String> role() {
    return Optional.of(system.equals(REPLICA) ? HostNames.MYSQL : system).filter(HostNames::isRole);
  }

  /** The rule for the end of this fault. */
  PhraseRule ending(Kind endKind) {
    return new PhraseRule(endKind, "-", system, List.of(topic), "", "");
  }
}
