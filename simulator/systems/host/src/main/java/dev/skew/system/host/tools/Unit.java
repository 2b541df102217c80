package dev.skew.system.host.tools;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.shell.UnitProcess;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.ServiceUnit;
import dev.skew.world.node.TimeDaemon;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A service unit of a node.
 *
 * @param result how its last process failed; empty if it did not
 */
record Unit(
    String name,
    Task.Kind kind,
    String active,
    String sub,
    String result,
    int restarts,
    Optional<Task> main) {

  /** A node's units, sorted by name. */
  static List<Unit> list(Node node) {
    List<Task> tasks = Task.list(node);
    Function<String, Optional<Task>> task =
        name -> tasks.stream().filter(each -> each.name().equals(name)).findFirst();
    List<Unit> units =
        new ArrayList<>(
            List.of(
                simple("ssh", Task.Kind.SYSTEM, 0, task.apply(Task.SSHD)),
                simple(Task.EXPORTER, Task.Kind.SYSTEM, 0, task.apply(Task.EXPORTER))));
    Task.units(node)
        .forEach(
            (name, processes) -> {
              Optional<Task> main =
                  tasks.stream().filter(each -> processes.indexOf(each.process()) == 0).findFirst();
              units.add(
                  name.equals(node.os().unit())
                      ? server(node.os(), main)
                      : simple(name, Task.Kind.HELPER, 0, main));
            });
    TimeDaemon time = node.timeDaemon();
    if (time != null) {
      String name = time.isChrony() ? "chrony" : "ntp";
      Optional<Task> main = task.apply(time.program().name());
      units.add(
          time.isChrony() && time.hasExited()
              ? new Unit(name, Task.Kind.TIME_DAEMON, "failed", "failed", "exit-code", 0, main)
              : simple(name, Task.Kind.TIME_DAEMON, 0, main));
    }
    for (Neighbor each : node.os().neighbors()) {
      if (!each.isInServer()) {
        units.add(
            simple(each.name(), Task.Kind.NEIGHBOR, each.restarts(), task.apply(each.name())));
      }
    }
    for (String name : node.os().unitFiles().names()) {
      if (units.stream().noneMatch(each -> each.name.equals(name))) {
        units.add(simple(name, Task.Kind.NEIGHBOR, 0, Optional.empty()));
      }
    }
    units.sort(Comparator.comparing(Unit::name));
    return units;
  }

  /**
   * Finds a unit by name; the server also matches its role, and the NTP daemon the names of other
   * NTP daemons.
   */
  static Optional<Unit> named(Node node, String given) {
    String name = given.replaceFirst("\\.service$", "");
    return list(node).stream()
        .filter(
            unit ->
                unit.name.equals(name)
                    || unit.main.filter(task -> task.name().equals(name)).isPresent()
                    || (unit.kind == Task.Kind.SERVER
                        && (name.equals(node.hosts().machine(node.id()).role())
                            || node.system().unitAliases().contains(name)))
                    || (unit.kind == Task.Kind.TIME_DAEMON
                        && HostTools.TIME_DAEMONS.contains(name)))
        .findFirst();
  }

  private static Unit simple(String name, Task.Kind kind, int restarts, Optional<Task> main) {
    return main.isPresent()
        ? new Unit(name, kind, "active", "running", "", restarts, main)
        : new Unit(name, kind, "inactive", "dead", "", restarts, main);
  }

  private static Unit server(OperatingSystem os, Optional<Task> main) {
    ServiceUnit unit = os.server().unit();
    String sub =
        switch (unit.state()) {
          case ACTIVE -> main.isPresent() ? "running" : "start";
          case ACTIVATING -> "auto-restart";
          case INACTIVE -> "dead";
          case FAILED -> "failed";
        };
    boolean hasFailed = unit.state() == ServiceUnit.State.FAILED || unit.isBackingOff();
    return new Unit(
        os.unit(),
        Task.Kind.SERVER,
        sub.equals("start") ? "activating" : unit.state().label(),
        sub,
        hasFailed ? unit.lastExit().map(Keyword::label).orElse("") : "",
        unit.restarts(),
        main);
  }

  /** Its processes, by PID. */
  List<Task> tasks(Node node) {
    List<UnitProcess> all = Task.units(node).get(name);
    return all == null
        ? main.stream().toList()
        : Task.list(node).stream().filter(each -> all.contains(each.process())).toList();
  }

  /** The working process accounts for the memory of the idle ones. */
  long residentBytes(Node node) {
    return tasks(node).stream().mapToLong(Task::residentBytes).max().orElse(0);
  }

  boolean isActive() {
    return active.equals("active");
  }

  boolean isFailed() {
    return active.equals("failed");
  }

  String service() {
    return name + ".service";
  }
}
