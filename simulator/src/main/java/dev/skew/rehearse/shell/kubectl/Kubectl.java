package dev.skew.rehearse.shell.kubectl;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code kubectl}, on the machines of the sandbox and what runs on them. */
final class Kubectl implements Tool {

  static final List<String> COMMANDS =
      List.of(
          "get events describe top logs exec wait cordon uncordon drain delete patch scale rollout set version config auth api-resources"
              .split(" "));

  private static final String UNSIMULATED =
      "create|expose|run|explain|edit|autoscale|certificate|taint|attach|port-forward|proxy|cp|debug|diff|apply|replace|kustomize|label|annotate|completion|api-versions|plugin";

  private static final Options EXEC =
      Request.GLOBAL.values("-c --container").flags("-i --stdin", "-t --tty", "-q --quiet");

  private final ToolSpec.Session session;
  private final Map<NodeId, Integer> restarted = new HashMap<>(); // never iterated

  Kubectl(ToolSpec.Session session) {
    this.session = session;
  }

  @Override
  public Turn run(Call call) {
    return Request.GLOBAL.stopAtOperand().run(call, global -> dispatch(call, global));
  }

  private Turn dispatch(Call call, Arguments global) throws OptionException {
    String command = global.operand(0);
    if (command.matches("|help")) {
      return Turn.print(KubectlTools.USAGE);
    }
    if (command.equals("cluster-info")) {
      throw global.error("kubectl cluster-info" + KubectlException.NO_CONTROL_PLANE);
    }
    if (!COMMANDS.contains(command)) {
      throw global.error(
          command.matches(UNSIMULATED)
              ? "kubectl " + command + " is not supported in the simulation; see man kubectl"
              : "unknown command \"%s\" for \"kubectl\"%s"
                  .formatted(command, Suggestions.hint(command, COMMANDS)));
    }
    Options.Handler handler =
        args ->
            KubectlException.guard(() -> run(command, new Request(session.hosts(), call, args)));
    return options(command).run(call, handler);
  }

  static Options options(String command) {
    return switch (command) {
      case "get", "events" -> Get.OPTIONS;
      case "top" -> Top.OPTIONS;
      case "logs" -> Logs.OPTIONS;
      case "exec" -> EXEC;
      case "wait" -> Wait.OPTIONS;
      case "rollout", "set" -> Rollouts.OPTIONS;
      case "describe", "config", "auth", "api-resources" -> Request.GLOBAL;
      case "version" -> Request.GLOBAL.flags("--client");
      default -> Changes.OPTIONS;
    };
  }

  private Turn run(String command, Request request) {
    List<String> words = request.args().operandsFrom(1);
    String context = request.args().value("--context", Access.CONTEXT);
    if (!context.equals(Access.CONTEXT)) {
      throw KubectlException.error(
          "context \"" + context + "\" does not exist; the only one is " + Access.CONTEXT);
    }
    Changes changes = new Changes(request);
    if (Changes.COMMANDS.contains(command)
        && !request.args().value("--dry-run", "none").equals("none")) {
      return changes.dryRun(command, words);
    }
    return switch (command) {
      case "get" -> new Get(request).get(words);
      case "config" -> Access.config(words);
      case "auth" -> Access.auth(words);
      case "api-resources" -> Access.resources();
      case "events" -> new Get(request).events();
      case "describe" -> new Describe(request).run(words);
      case "top" -> new Top(request).run(words);
      case "logs" -> new Logs(request).run(request.args().operand(1));
      case "exec" -> exec(request);
      case "wait" -> new Wait(request).run(words);
      case "cordon" -> changes.cordon(words);
      case "uncordon" -> changes.uncordon(words);
      case "drain" -> changes.drain(words);
      case "delete" -> changes.delete(words);
      case "patch" -> changes.patch(words);
      case "scale" -> changes.scale(words, request.args().value("--replicas", ""), "scaled");
      case "rollout" -> new Rollouts(request, restarted).rollout(words);
      case "set" -> new Rollouts(request, restarted).set(words);
      default ->
          Turn.print(
              "Client Version: "
                  + ApiObjects.VERSION
                  + (request.args().has("--client")
                      ? ""
                      : "\nServer Version: " + ApiObjects.VERSION));
    };
  }

  /** Runs what follows {@code --}, or in the old form what follows the pod. */
  private Turn exec(Request request) {
    Arguments args = request.args();
    Resource target =
        request.pods(args.beforeDashes().size() > 1 ? args.operand(1) : "").stream()
            .findFirst()
            .orElseThrow(() -> KubectlException.error("no matching resources found"));
    Machine pod = request.machine(target);
    List<String> command = args.afterDashes().isEmpty() ? args.operandsFrom(2) : args.afterDashes();
    request.checkContainer(target);
    if (command.isEmpty()) {
      throw KubectlException.error("you must specify at least one command for the container");
    }
    if (!request.isPowered(target)) {
      return Turn.fail(
          1,
          "Error from server: error dialing backend: dial tcp "
              + KubeNode.address(pod.id())
              + ":10250: i/o timeout");
    }
    if (pod.process() == null) {
      throw KubectlException.error(
          "unable to upgrade connection: container not found (\"" + pod.role() + "\")");
    }
    if (command.get(0).equals("kill")) {
      return command.get(command.size() - 1).equals("1")
          ? Changes.change(ToolProvider.of(pod).terminateCommand(pod), "")
          : Turn.fail(1, "kill: no such process; the container runs only PID 1");
    }
    return session.run(
        request.call(), pod.id(), command, args.has("-i") ? request.call().stdin() : Input.of(""));
  }
}
