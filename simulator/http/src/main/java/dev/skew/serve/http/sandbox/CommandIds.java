package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.run.CommandChecks;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.StoredCommand;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The IDs of a sandbox's commands, each of which means one command.
 *
 * @param commands in time order
 * @param canceled their IDs stay in use
 */
record CommandIds(List<StoredCommand> commands, List<StoredCommand> canceled) {

  static CommandIds of(Call call) {
    return new CommandIds(call.sandbox().commands(), call.sandbox().canceled());
  }

  /** The canceled commands, and then the others in time order. */
  private Stream<StoredCommand> all() {
    return Stream.concat(canceled.stream(), commands.stream());
  }

  /** Whether a request with this ID repeats a command, or else conflicts with it. */
  boolean isKnown(String id) {
    return all().anyMatch(each -> each.id().equals(id) || each.listedId().equals(id));
  }

  /** Responds with 409 unless the IDs of new commands are unused, and differ from each other. */
  void requireUnused(List<String> ids, RunRequest planned) {
    Set<String> earlier = new HashSet<>(); // never iterated
    for (String id : ids) {
      if (isKnown(id) || !earlier.add(id)) {
        throw HttpProblem.conflict("a different command already has the id " + id);
      }
      new CommandChecks(planned)
          .conflictOf(id)
          .ifPresent(
              conflict -> {
                throw HttpProblem.conflict(conflict);
              });
    }
  }

  /** The key under which the command of a fault is stored, which differs if it is inherited. */
  String storedIdOf(String fault) {
    return all()
        .filter(each -> each.command().id().equals(fault))
        .map(StoredCommand::id)
        .reduce((earlier, later) -> later)
        .orElse(fault);
  }

  /**
   * The name by which the run knows a listed ID. It knows a responder's command, and an inherited
   * one that had no ID, only by its position.
   */
  String nameInRun(String id, RunRequest planned) {
    List<TimedCommand> inRun = planned.commands();
    boolean isNameInRun =
        Run.isCommandId(id)
            || Story.of(planned.scenario()).find(id).isPresent()
            || inRun.stream().anyMatch(each -> each.id().equals(id));
    if (isNameInRun) {
      return id;
    }
    for (int i = 0; i < Math.min(commands.size(), inRun.size()); i++) {
      // A concurrent request can have moved the commands of the run since they were listed.
      if (commands.get(i).id().equals(id) && commands.get(i).command().equals(inRun.get(i))) {
        return Run.commandId(i);
      }
    }
    return id;
  }

  /**
   * The ID of the command that ends a fault. It follows from the fault, so that a repeated request
   * changes nothing, but differs from those that a branch has inherited.
   *
   * @param entry the name of the fault in the trace
   */
  String ofEnd(String entry) {
    String id = "end-" + UUID.nameUUIDFromBytes(entry.getBytes(StandardCharsets.UTF_8));
    boolean isInherited =
        all().anyMatch(each -> each.listedId().equals(id) && !each.id().equals(id));
    return isInherited ? ofEnd(id) : id;
  }
}
