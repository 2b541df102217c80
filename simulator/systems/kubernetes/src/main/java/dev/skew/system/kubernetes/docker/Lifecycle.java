package dev.skew.system.kubernetes.docker;

import dev.skew.kernel.Searches;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.docker.Container.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The subcommands that start and stop containers, each by {@code systemctl} on its machine. */
record Lifecycle(Request request) {
  private static final String ONLY_STARTS =
      "hint: up applies no changes here; to roll back or change a variable, see man docker\n";

  /**
   * What happens to one container.
   *
   * @param systemctl the words before the name of the unit; none to leave it alone
   * @param result the word with which Compose reports it
   */
  private record Change(List<String> systemctl, String result) {
    static final Change START = new Change(List.of("start"), "Started");
    static final Change RESTART = new Change(List.of("restart"), "Started");
    static final Change STOP = new Change(List.of("stop"), "Stopped");
    static final Change LEAVE_RUNNING = new Change(List.of(), "Running");
    static final Change LEAVE_STOPPED = new Change(List.of(), "Stopped");
  }

  Turn restart() throws OptionException {
    return apply(request.targets(), each -> Change.RESTART);
  }

  Turn start() throws OptionException {
    return apply(request.targets(), Lifecycle::startIfStopped);
  }

  Turn stop() throws OptionException {
    return apply(
        request.targets(),
        each -> each.state() == State.EXITED ? Change.LEAVE_STOPPED : Change.STOP);
  }

  Turn kill() throws OptionException {
    Change signal =
        new Change(List.of("kill", "--signal", request.args().value("-s", "KILL")), "Killed");
    List<Container> alive =
        request.targets().stream().filter(each -> each.state() != State.EXITED).toList();
    return alive.isEmpty() ? Turn.fail(1, "no container to kill") : apply(alive, each -> signal);
  }

  /** Starts services and those that they depend on. Only the named ones are created anew. */
  Turn up() throws OptionException {
    Arguments args = request.args();
    if (args.has("--build") || args.has("--pull") || args.has("--scale")) {
      throw new OptionException(
          "docker compose up: --build, --pull and --scale are not supported in Skew; to return to the previous release, use kubectl rollout undo deployment/SERVICE");
    }
    if (!args.has("-d") && !args.has("--wait")) {
      throw new OptionException(
          "docker compose up: only -d is supported in Skew; follow the logs with docker compose logs -f");
    }
    List<Container> named = request.targets();
    List<Container> renewed = args.has("--force-recreate") ? named : List.of();
    List<Container> all = args.has("--no-deps") ? named : withDependencies(named);
    boolean isIdle =
        renewed.isEmpty() && all.stream().allMatch(each -> each.state() == State.RUNNING);
    return apply(all, each -> renewed.contains(each) ? Change.RESTART : startIfStopped(each))
        .andThen(done -> Turn.done(isIdle ? done.then(new ShellAnswer("", ONLY_STARTS, 0)) : done));
  }

  private List<Container> withDependencies(List<Container> named) {
    List<Container> all = request.all();
    Set<Container> needed =
        Searches.reachable(
            named,
            user ->
                all.stream()
                    .filter(
                        each -> user.declared().service().dependsOn().contains(each.service())));
    return all.stream().filter(needed::contains).toList();
  }

  private static Change startIfStopped(Container container) {
    return container.state() == State.RUNNING ? Change.LEAVE_RUNNING : Change.START;
  }

  /** Docker changes all containers at once, so only the last command waits for its unit. */
  private Turn apply(List<Container> containers, Function<Container, Change> changeOf) {
    List<Container> changed =
        containers.stream().filter(each -> !changeOf.apply(each).systemctl().isEmpty()).toList();
    return Steps.each(
        containers,
        each -> apply(each, changeOf.apply(each), changed.indexOf(each) == changed.size() - 1));
  }

  private Turn apply(Container container, Change change, boolean waits) {
    if (container.state() == State.UNKNOWN) {
      return Turn.fail(1, container.unreachable());
    }
    if (change.systemctl().isEmpty()) {
      return report(container, change);
    }
    List<String> command = new ArrayList<>(List.of("systemctl"));
    command.addAll(change.systemctl());
    command.addAll(waits ? List.of(container.unit()) : List.of("--no-block", container.unit()));
    return request
        .session()
        .run(request.call(), container.node(), command, Input.of(""))
        .andThen(done -> done.exitCode() == 0 ? report(container, change) : Turn.done(done));
  }

  /** Compose reports its progress on standard error. */
  private Turn report(Container container, Change change) {
    return request.isCompose()
        ? Turn.fail(0, " Container %s %s".formatted(container.name(), change.result()))
        : Turn.print(container.name());
  }
}
