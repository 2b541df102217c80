package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.Draft.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The commands chosen for a row.
 *
 * @param parts its commands; empty for an annotation
 * @param reason the assumptions, or why there is no command; can be empty
 */
record RowDecision(List<Part> parts, Origin origin, String reason) {

  static final RowDecision NONE = annotation("");

  /**
   * One command.
   *
   * @param isAction whether it is a responder's action
   * @param isAssumed whether the nodes are assumed because the row names none
   */
  record Part(String command, boolean isAction, boolean isAssumed) {}

  static RowDecision annotation(String reason) {
    return new RowDecision(List.of(), Origin.SUGGESTED, reason);
  }

  /** Parses user-written commands. Ending a fault counts as an action. */
  static RowDecision parse(String text, Origin origin) {
    List<Part> parts = new ArrayList<>();
    for (String command : Commands.split(text)) {
      boolean isAction = Commands.isEnd(command) || Commands.parse(command).isOperatorAct();
      parts.add(new Part(command, isAction, false));
    }
    return new RowDecision(parts, origin, "");
  }

  String command() {
    return parts.stream().map(Part::command).collect(Collectors.joining("; "));
  }

  boolean isAction() {
    return !parts.isEmpty() && parts.stream().allMatch(Part::isAction);
  }
}
