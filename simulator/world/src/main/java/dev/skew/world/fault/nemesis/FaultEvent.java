package dev.skew.world.fault.nemesis;

import dev.skew.kernel.Reason;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.stream.Collectors;

/** A trace event of the nemesis. */
public sealed interface FaultEvent extends TraceEvent {

  /** The timeline entry's name, or the operator's command id. */
  String entry();

  /** The command that was executed or attempted. */
  FaultCommand command();

  /** The command as an operator types it. */
  default String line() {
    return FaultGrammar.render(command());
  }

  /** The command for people, without data such as a manifest. */
  default String description() {
    return FaultGrammar.describe(command());
  }

  /** What the command does and where, for people who do not know the grammar. */
  default String inWords() {
    return FaultGrammar.inWords(command());
  }

  /** A fault started on the selected nodes. */
  record Injected(String entry, FaultCommand command, List<NodeId> nodes) implements FaultEvent {

    public Injected {
      nodes = List.copyOf(nodes);
    }

    @Override
    public String kind() {
      return "fault-injected";
    }

    @Override
    public String inWords() {
      return FaultGrammar.inWords(command, nodes.stream().map(NodeId::name).toList());
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("entry", entry).put("command", line()).put("nodes", names(nodes));
    }
  }

  /** A fault expired or was cleared. */
  record Cleared(String entry, FaultCommand command, List<NodeId> nodes) implements FaultEvent {

    public Cleared {
      nodes = List.copyOf(nodes);
    }

    @Override
    public String kind() {
      return "fault-cleared";
    }

    @Override
    public String inWords() {
      return FaultGrammar.inWords(command, nodes.stream().map(NodeId::name).toList());
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("entry", entry).put("command", line()).put("nodes", names(nodes));
    }
  }

  /** A command was rejected. */
  record Refused(String entry, FaultCommand command, Reason cause) implements FaultEvent {

    public Refused(String entry, FaultCommand command, String reason) {
      this(entry, command, Reason.verbatim(reason));
    }

    public String reason() {
      return cause.text();
    }

    @Override
    public String kind() {
      return "fault-refused";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("entry", entry).put("command", line()).putReason("reason", cause);
    }
  }

  /**
   * The tool's response to an operator action.
   *
   * @param done whether the action succeeded
   */
  record Answered(String entry, FaultCommand command, boolean done, Reason reply)
      implements FaultEvent {

    public Answered(String entry, FaultCommand command, boolean done, String answer) {
      this(entry, command, done, Reason.verbatim(answer));
    }

    public String answer() {
      return reply.text();
    }

    @Override
    public String kind() {
      return done ? "act-done" : "act-failed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("entry", entry).put("command", line()).putReason("answer", reply);
    }
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(","));
  }
}
