package dev.skew.system.kubernetes.node;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Firewalls;
import dev.skew.system.kubernetes.api.Event;
import dev.skew.system.kubernetes.api.Probe;
import dev.skew.world.host.Packet;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Runs one probe of one run of a container. */
final class ProbeWorker {
  private final String kind;
  private final Probe probe;
  private final PodWorker pod;
  private final ContainerProcess process;
  private long dueNanos;
  private @Nullable Attempt attempt;
  private boolean lastPassed;
  private int streak;
  private boolean isPassing;
  private boolean hasFailed;
  private boolean isFailing;

  /** A request, and its status if that arrived in time. */
  private static final class Attempt {
    long deadlineNanos;
    int status;
  }

  /**
   * @param kind {@code Startup}, {@code Readiness} or {@code Liveness}
   * @param tickNanos any tick of its timer; it first runs at the tick that follows its initial
   *     delay
   */
  ProbeWorker(String kind, Probe probe, PodWorker pod, ContainerProcess process, long tickNanos) {
    this.kind = kind;
    this.probe = probe;
    this.pod = pod;
    this.process = process;
    this.isPassing = process.startedNanos() < 0;
    long earliestNanos =
        Math.max(SimTime.SECOND, process.startedNanos() + probe.initialDelayNanos());
    this.dueNanos = earliestNanos + Math.floorMod(tickNanos - earliestNanos, probe.periodNanos());
  }

  /** Whether it has reached its success threshold, and not its failure threshold since. */
  boolean isPassing() {
    return isPassing;
  }

  /** Whether it has ever reached its failure threshold. */
  boolean hasFailed() {
    return hasFailed;
  }

  /** Whether its latest attempt has failed although the process was listening. */
  boolean isFailing() {
    return isFailing;
  }

  void onSecond() {
    long nowNanos = pod.nowNanos();
    if (attempt == null && nowNanos >= dueNanos) {
      dueNanos = nowNanos + probe.periodNanos();
      send();
    }
    Attempt sent = attempt;
    if (sent != null && (sent.status != 0 || nowNanos >= sent.deadlineNanos)) {
      attempt = null;
      if (sent.status == 0 && probe.path().isEmpty()) {
        record("dial tcp " + address() + ": i/o timeout");
      } else if (sent.status == 0) {
        record(
            request()
                + "context deadline exceeded (Client.Timeout exceeded while awaiting headers)");
      } else {
        record(sent.status < 400 ? "" : "HTTP probe failed with statuscode: " + sent.status);
      }
    }
  }

  private void send() {
    boolean isOpen =
        probe.port().isEmpty() || pod.services().registry().listens(process.spec(), probe.port());
    if (isFirewalled()) {
      await();
    } else if (!isOpen || !process.isListening()) {
      record(
          probe.port().isEmpty()
              ? "the command exited with 1"
              : request() + "dial tcp " + address() + ": connect: " + Event.REFUSED);
    } else if (probe.path().isEmpty()) {
      record("");
    } else {
      Attempt next = await();
      process.get(
          probe.path(),
          status ->
              next.status =
                  pod.services().cluster().queue().nowNanos() <= next.deadlineNanos ? status : 0);
    }
  }

  private Attempt await() {
    Attempt next = new Attempt();
    next.deadlineNanos = pod.nowNanos() + probe.timeoutNanos();
    attempt = next;
    return next;
  }

  /** The kubelet connects from its machine, whose own rules therefore apply. */
  private boolean isFirewalled() {
    Cluster cluster = pod.services().cluster();
    NodeId machine = cluster.guests().machineOf(pod.address());
    return process
        .spec()
        .findPort(probe.port())
        .filter(port -> !new Firewalls(cluster).pass(machine, pod.address(), Packet.to(port)))
        .isPresent();
  }

  private String address() {
    return pod.ip() + ":" + process.spec().portNumber(probe.port());
  }

  private String request() {
    return probe.path().isEmpty() ? "" : "Get \"http://" + address() + probe.path() + "\": ";
  }

  private void record(String failure) {
    boolean passed = failure.isEmpty();
    streak = passed == lastPassed ? streak + 1 : 1;
    lastPassed = passed;
    isFailing = !passed && process.isListening();
    if (!passed) {
      pod.warn("Unhealthy", kind + " probe failed: " + failure);
    }
    if (streak >= (passed ? probe.successThreshold() : probe.failureThreshold())) {
      isPassing = passed;
      hasFailed |= !passed;
    }
  }
}
