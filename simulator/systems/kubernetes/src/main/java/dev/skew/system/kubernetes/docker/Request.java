package dev.skew.system.kubernetes.docker;

import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One call of a subcommand: finds the containers that its operands name. */
record Request(ToolSpec.Session session, Call call, Front front, Arguments args) {
  /** A shorter prefix of an ID is more likely the name of a service, such as {@code db}. */
  private static final int MIN_ID_PREFIX = 3;

  boolean isCompose() {
    return front == Front.COMPOSE;
  }

  Premises premises() {
    return session.hosts().premises();
  }

  /** All containers on the bastion, and a machine's own on that machine. */
  List<Container> all() {
    return Container.allOf(session.hosts()).stream()
        .filter(each -> call.host() == null || each.node().equals(call.host()))
        .toList();
  }

  /** The containers that the operands name. Without operands, Compose takes all. */
  List<Container> targets() throws OptionException {
    if (args.operands().isEmpty()) {
      if (isCompose()) {
        return all();
      }
      throw new OptionException("docker: name at least one container; docker ps -a lists them");
    }
    List<Container> found = new ArrayList<>();
    for (String name : args.operands()) {
      found.addAll(named(name));
    }
    return found.stream().distinct().toList();
  }

  /** The containers of a service, or the container of a name or an ID. */
  List<Container> named(String name) throws OptionException {
    List<Container> found =
        isCompose()
            ? matching(each -> each.service().equals(name))
            : matching(each -> each.name().equals(name) || hasId(each, name));
    if (found.isEmpty()) {
      throw new OptionException(
          (isCompose() ? "no such service: " : "Error response from daemon: No such container: ")
              + name
              + "\nhint: "
              + choices());
    }
    return found;
  }

  private List<Container> matching(Predicate<Container> isWanted) {
    return all().stream().filter(isWanted).toList();
  }

  private static boolean hasId(Container container, String prefix) {
    return prefix.length() >= MIN_ID_PREFIX && container.id().startsWith(prefix);
  }

  private String choices() {
    String names = all().stream().map(front::nameOf).distinct().collect(Collectors.joining(", "));
    return "the %s %s are %s"
        .formatted(
            isCompose() ? "services" : "containers",
            call.host() == null ? "in the simulation" : "on " + call.host(),
            names.isEmpty() ? "none" : names);
  }

  /** The replicas of one service that {@code --index} leaves, of which there must be one. */
  List<Container> atIndex(List<Container> replicas) throws OptionException {
    long index = isCompose() ? args.number("--index", 0) : 0;
    if (index == 0) {
      return replicas;
    }
    List<Container> chosen =
        replicas.stream().filter(each -> each.declared().number() == index).toList();
    if (chosen.isEmpty()) {
      throw new OptionException(
          "service \"%s\" is not running container #%d".formatted(args.operand(0), index));
    }
    return chosen;
  }
}
