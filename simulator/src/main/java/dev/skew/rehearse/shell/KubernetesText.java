package dev.skew.rehearse.shell;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.world.node.NodeHandle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The cluster as Kubernetes would show it: each machine is a node with one pod of the same name,
 * and clients write through a deployment called {@code api-server}. What kubelets report comes over
 * a network of their own.
 */
record KubernetesText(Hosts hosts) {

  /** What clients write through; scaled to nothing, it freezes writes. */
  static final String FRONT = "api-server";

  private static final int FRONT_REPLICAS = 3;
  private static final String KUBELET = "v1.31.4";

  /** Machines with a pod; the others stand by. */
  List<Machine> running() {
    return hosts.servers().stream().filter(each -> !hosts.premises().isSpare(each.id())).toList();
  }

  String pods(List<Machine> machines, boolean isWide) {
    Columns table =
        new Columns(
            "NAME",
            "READY",
            "STATUS",
            "RESTARTS",
            "AGE",
            "IP",
            "NODE",
            "NOMINATED NODE",
            "READINESS GATES");
    for (Machine machine : machines) {
      String name = machine.id().name();
      table.add(
          name,
          isReady(machine) ? "1/1" : "0/1",
          podStatus(machine),
          String.valueOf(restarts(machine)),
          age(),
          address("10.244.0.", machine),
          name,
          "<none>",
          "<none>");
    }
    return table.upTo(isWide ? 9 : 5);
  }

  private static boolean isReady(Machine machine) {
    NodeHandle handle = machine.handle();
    return handle != null && handle.isPowered() && handle.isUp() && !handle.isPaused();
  }

  private static int restarts(Machine machine) {
    return machine.handle() == null ? 0 : machine.handle().life();
  }

  /** A kubelet that is off reports nothing, and what it said last stands. */
  private static String podStatus(Machine machine) {
    NodeHandle handle = machine.handle();
    if (handle == null || !handle.isPowered()) {
      return "Terminating";
    }
    return handle.isDown() ? (handle.isRestarting() ? "CrashLoopBackOff" : "Error") : "Running";
  }

  String nodes(List<Machine> machines, boolean isWide) {
    Columns table =
        new Columns("NAME", "STATUS", "ROLES", "AGE", "VERSION", "INTERNAL-IP", "ZONE", "OS-IMAGE");
    for (Machine machine : machines) {
      table.add(
          machine.id().name(),
          nodeStatus(machine),
          machine.role(),
          age(),
          KUBELET,
          address("10.0.0.", machine),
          machine.region().name(),
          "Debian GNU/Linux 12 (bookworm)");
    }
    return table.upTo(isWide ? 8 : 5);
  }

  private String nodeStatus(Machine machine) {
    boolean isOn = machine.handle() != null && machine.handle().isPowered();
    return (isOn ? "Ready" : "NotReady")
        + (hosts.premises().isCordoned(machine.id()) ? ",SchedulingDisabled" : "");
  }

  private static String address(String network, Machine machine) {
    return network + (machine.id().index() + 10);
  }

  String deployments() {
    Columns table = new Columns("NAME", "READY", "UP-TO-DATE", "AVAILABLE", "AGE");
    int front = hosts.premises().isFrozen() ? 0 : FRONT_REPLICAS;
    table.add(FRONT, front + "/" + front, String.valueOf(front), String.valueOf(front), age());
    groups()
        .forEach(
            (name, pods) -> {
              if (SystemSchema.of(pods.get(0).role()).runsServices()) {
                String all = String.valueOf(pods.size());
                long ready = ready(pods);
                table.add(name, ready + "/" + all, all, String.valueOf(ready), age());
              }
            });
    return table.upTo(5);
  }

  String statefulSets() {
    Columns table = new Columns("NAME", "READY", "AGE");
    groups()
        .forEach(
            (name, pods) -> {
              if (!SystemSchema.of(pods.get(0).role()).runsServices()) {
                table.add(name, ready(pods) + "/" + pods.size(), age());
              }
            });
    return table.upTo(3);
  }

  static long ready(List<Machine> pods) {
    return pods.stream().filter(KubernetesText::isReady).count();
  }

  /** Pods by what they belong to: {@code etcd} for {@code etcd-0}. */
  Map<String, List<Machine>> groups() {
    Map<String, List<Machine>> groups = new LinkedHashMap<>();
    for (Machine machine : running()) {
      String name = machine.id().name().replaceFirst("-\\d+$", "");
      groups.computeIfAbsent(name, key -> new ArrayList<>()).add(machine);
    }
    return groups;
  }

  String describePod(Machine machine) {

    return """
    Name:             %1$s
    Namespace:        default
    Node:             %1$s/%2$s
    Labels:           app=%3$s
    Status:           %4$s
    Containers:
      %3$s:
        Image:          registry.example/%3$s:%5$s
        Ready:          %6$s
        Restart Count:  %7$d
    """
        .formatted(
            machine.id().name(),
            address("10.0.0.", machine),
            machine.role(),
            podStatus(machine),
            machine.runningVersion(),
            isReady(machine) ? "True" : "False",
            restarts(machine));
  }

  String describeNode(Machine machine) {
    return """
    Name:               %s
    Roles:              %s
    Labels:             topology.kubernetes.io/region=%s
    Unschedulable:      %s
    Conditions:
      Type             Status
      ----             ------
      Ready            %s
    """
        .formatted(
            machine.id().name(),
            machine.role(),
            machine.region().name(),
            hosts.premises().isCordoned(machine.id()),
            nodeStatus(machine).startsWith("Ready") ? "True" : "Unknown");
  }

  private String age() {
    return duration(hosts.premises().nowNanos() / SimTime.SECOND);
  }

  /** As {@code duration.HumanDuration} of Kubernetes writes it. */
  static String duration(long seconds) {
    if (seconds < 120) {
      return seconds + "s";
    }
    long minutes = seconds / 60;
    if (minutes < 10) {
      return minutes + "m" + (seconds % 60 == 0 ? "" : seconds % 60 + "s");
    }
    if (minutes < 180) {
      return minutes + "m";
    }
    long hours = minutes / 60;
    if (hours < 8) {
      return hours + "h" + (minutes % 60 == 0 ? "" : minutes % 60 + "m");
    }
    return hours < 48 ? hours + "h" : hours / 24 + "d" + (hours % 24 == 0 ? "" : hours % 24 + "h");
  }
}
