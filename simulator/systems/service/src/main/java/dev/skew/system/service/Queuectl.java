package dev.skew.system.service;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.service.Partition;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** {@code queuectl}: the administration tool of the message queues. */
record Queuectl(Hosts hosts, Call call, Arguments args) {

  static final ToolSpec SPEC =
      ToolSpec.of(
          "queuectl",
          "show the partitions of message queues, or dead-letter a message",
          """
          queuectl list [QUEUE]                  FAILURES counts the deliveries of the first message
          queuectl skip QUEUE --partition N      move that message to the dead letters
          """,
          Options.gnu("queuectl").values("-p --partition").exitCode(2),
          (session, call, args) -> new Queuectl(session.hosts(), call, args).run());

  private Turn run() throws OptionException {
    String command = args.operand(0);
    if (!command.matches("list|skip") || args.operands().size() > 2) {
      throw args.error("expected list [QUEUE], or skip QUEUE --partition N");
    }
    ServiceDeployment services = hosts.premises().find(ServiceDeployment.class).orElse(null);
    List<String> all =
        services == null
            ? List.of()
            : new ServiceScope(services.configured()).names(Kind.MessageQueue.class::isInstance);
    if (services == null || all.isEmpty()) {
      return Turn.fail(1, "queuectl: this scenario has no message queue");
    }
    String name = args.operand(1);
    if (name.isEmpty() ? command.equals("skip") : !all.contains(name)) {
      throw args.error("name one of the queues: " + String.join(", ", all));
    }
    List<String> queues = name.isEmpty() ? all : List.of(name);
    for (String queue : queues) {
      NodeId node = services.instancesOf(queue).get(0);
      Hosts.Reach reach = hosts.reach(call.host(), node);
      if (reach != Hosts.Reach.ANSWERS) {
        String error = reach == Hosts.Reach.REFUSES ? "connection refused" : "no response";
        return Turn.fail(1, "queuectl: cannot connect to " + node.name() + ": " + error);
      }
    }
    return command.equals("list") ? list(services, queues) : skip(name, partitions(services, name));
  }

  private static List<Partition> partitions(ServiceDeployment services, String queue) {
    return services.software(services.instancesOf(queue).get(0)).durableOf(queue).partitions();
  }

  private Turn list(ServiceDeployment services, List<String> queues) {
    Columns table = new Columns("QUEUE", "PARTITION", "MESSAGES", "OLDEST", "FAILURES", "CONSUMER");
    for (String queue : queues) {
      Kind.MessageQueue kind =
          (Kind.MessageQueue) services.configured().application().kindOf(queue);
      List<Partition> partitions = partitions(services, queue);
      for (int i = 0; i < partitions.size(); i++) {
        Partition each = partitions.get(i);
        table.add(
            queue,
            Integer.toString(i),
            Long.toString(each.depth()),
            each.ageNanos(hosts.premises().nowNanos()) / SimTime.SECOND + "s",
            Integer.toString(each.failedDeliveries()),
            kind.consumer());
      }
    }
    return Turn.print(table.render(6));
  }

  private Turn skip(String queue, List<Partition> partitions) throws OptionException {
    long index = args.number("-p", -1);
    if (index < 0 || index >= partitions.size()) {
      throw args.error("--partition must be from 0 to " + (partitions.size() - 1));
    }
    Partition partition = partitions.get((int) index);
    if (partition.failedDeliveries() == 0) {
      return Turn.fail(1, "queuectl: no delivery has failed at the head of partition " + index);
    }
    Turn skip =
        Acts.of(
            ChaosLine.chaos(new ComponentFaults.Skip(queue, (int) index)),
            "moved 1 message from partition " + index + " to the dead letters of " + queue,
            "queuectl: ");
    return partition.failsOnPoison()
        ? skip
        : Hazard.minor(
                queue,
                "skipped a valid message",
                "it is not processed until someone republishes it")
            .after(skip);
  }
}
