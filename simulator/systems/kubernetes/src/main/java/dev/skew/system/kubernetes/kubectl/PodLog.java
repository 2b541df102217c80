package dev.skew.system.kubernetes.kubectl;

import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.PodLogged;
import dev.skew.system.kubernetes.node.PodWorker;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The output of a container in a simulated cluster. */
record PodLog(KubernetesCluster cluster, Times times, Pod pod, String container)
    implements ContainerLog {

  @Override
  public List<LogRecord> all() {
    NodeId address = pod.status().sandbox().map(Pod.Sandbox::address).orElse(null);
    String server =
        cluster
            .worker(pod)
            .flatMap(PodWorker::serverContainer)
            .orElse(pod.spec().containers().get(0))
            .name();
    boolean isPlain =
        ModelFeature.PLAIN_POD_LOGS.isIn(
            times.premises().find(Cluster.class).orElseThrow().scenario().model());
    return Stream.ofNullable(address)
        .flatMap(node -> times.premises().logOf(node).stream())
        .filter(
            each ->
                container.equals(
                    each.line().event() instanceof PodLogged line ? line.container() : server))
        .map(each -> isPlain ? withoutFields(each) : each)
        .toList();
  }

  /** Only an access line has fields that an application knows; the others are the simulation's. */
  private LogRecord withoutFields(LogRecord logged) {
    LogLine line = logged.line();
    NodeId node = line.node();
    if (node == null || line.kind().equals("access")) {
      return logged;
    }
    PodLogged plain = new PodLogged(node, container, line.level(), line.message());
    return new LogRecord(
        logged.writtenNanos(),
        logged.ingestedNanos(),
        new LogLine(node, line.level(), line.component(), line.message(), plain));
  }

  private Optional<ContainerStatus> status() {
    return pod.status().containers().stream()
        .filter(each -> each.name().equals(container))
        .findFirst();
  }

  @Override
  public List<LogRecord> ofRun(boolean isPrevious) {
    if (pod.node().isEmpty()) {
      return List.of();
    }
    ContainerStatus.State state =
        status()
            .map(ContainerStatus::state)
            .orElse(new ContainerStatus.Waiting("ContainerCreating", ""));
    Optional<ContainerStatus.Terminated> last = status().flatMap(ContainerStatus::lastTermination);
    if (isPrevious) {
      state = last.orElseThrow(() -> ContainerLog.noPreviousRun(pod.name(), container));
    } else if (state instanceof ContainerStatus.Waiting waiting) {
      state = last.orElseThrow(() -> notStarted(waiting.reason()));
    }
    return state instanceof ContainerStatus.Terminated end
        ? between(end.startedNanos(), end.finishedNanos())
        : between(((ContainerStatus.Running) state).startedNanos(), times.premises().nowNanos());
  }

  private List<LogRecord> between(long fromNanos, long toNanos) {
    long from = times.date(fromNanos);
    long to = times.date(toNanos);
    return all().stream()
        .filter(each -> each.ingestedNanos() >= from && each.ingestedNanos() <= to)
        .toList();
  }

  private KubectlException notStarted(String reason) {
    String cause =
        switch (reason) {
          case "ErrImagePull" -> "image can't be pulled";
          case "ImagePullBackOff" -> "trying and failing to pull image";
          default -> reason;
        };
    return KubectlException.badRequest(
        "container \"%s\" in pod \"%s\" is waiting to start: %s"
            .formatted(container, pod.name(), cause));
  }

  @Override
  public boolean isRunning() {
    return pod.exists()
        && status().filter(each -> each.state() instanceof ContainerStatus.Running).isPresent();
  }
}
