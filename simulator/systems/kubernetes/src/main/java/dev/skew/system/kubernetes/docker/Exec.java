package dev.skew.system.kubernetes.docker;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.kubectl.WorkloadProvider;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code exec}: runs a tool on the machine of a container, with the container's variables. */
record Exec(Request request) {

  Turn run() throws OptionException {
    Arguments args = request.args();
    List<String> command = args.operandsFrom(args.operand(1).equals("--") ? 2 : 1);
    if (command.isEmpty()) {
      throw new OptionException(
          "%s exec requires a %s and a command, such as env"
              .formatted(request.front().command(), request.isCompose() ? "service" : "container"));
    }
    Container container = runningContainer(args.operand(0));
    Call parent = request.call();
    boolean isInteractive = request.isCompose() ? !args.isOff("-i") : args.has("-i");
    Call.Environment environment =
        new Call.Environment(
            variables(container),
            args.value("-w", "/"),
            args.value("-u", "root"),
            parent.environment().isTerminal());
    return request
        .session()
        .run(
            new Call(
                command.get(0),
                command.subList(1, command.size()),
                isInteractive ? parent.stdin() : Input.of(""),
                container.node(),
                parent.depth() + 1,
                environment));
  }

  /** Of several replicas, the first that runs. */
  private Container runningContainer(String name) throws OptionException {
    Container container =
        request.atIndex(request.named(name)).stream()
            .min(Comparator.comparing(Container::state))
            .orElseThrow();
    return switch (container.state()) {
      case RUNNING -> container;
      case UNKNOWN -> throw new OptionException(container.unreachable());
      case RESTARTING, EXITED ->
          throw new OptionException(
              request.isCompose()
                  ? "service \"%s\" is not running".formatted(name)
                  : "Error response from daemon: container %s is not running"
                      .formatted(container.id()));
    };
  }

  private Map<String, String> variables(Container container) {
    Map<String, String> variables =
        new TreeMap<>(
            WorkloadProvider.of(container.machine().role())
                .environment(container.hosts(), container.declared().service().component()));
    for (String assignment : request.args().values("-e")) {
      String[] parts = assignment.split("=", 2);
      variables.put(parts[0], parts.length > 1 ? parts[1] : request.call().variable(parts[0], ""));
    }
    return variables;
  }
}
