package dev.skew.system.pekko.lab;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The real side of a trial: five JVMs in a network namespace of their own. */
final class RealCluster implements AutoCloseable {

  private final LabFault fault;
  private final LabNetwork network;
  private final List<RealNode> nodes = new ArrayList<>();

  RealCluster(LabFault fault) throws IOException {
    this.fault = fault;
    this.network = LabNetwork.create();
  }

  /** Launches all nodes at once, lets them join in order, and returns how long that took. */
  Duration start(NodeJvm jvm) throws IOException {
    long startNanos = System.nanoTime();
    for (int node = 0; node < LabFault.NODES; node++) {
      nodes.add(RealNode.launch(node, network.inside(jvm.command(node, fault.settings()))));
    }
    for (RealNode node : nodes) {
      node.join();
    }
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** Causes the fault after a healthy period, and observes the cluster. */
  TrialLog runTrial(Duration healthy) throws IOException, InterruptedException {
    sleepUntil(System.nanoTime(), healthy);
    long faultNanos = System.nanoTime();
    beginFault();
    if (fault.duration().isPresent()) {
      sleepUntil(faultNanos, fault.duration().get());
      endFault();
    }
    sleepUntil(faultNanos, LabFault.OBSERVED);
    return new TrialLog(
        fault, nodes.stream().flatMap(node -> node.lines(faultNanos).stream()).toList());
  }

  private void beginFault() throws IOException {
    switch (fault.action()) {
      case PARTITION -> network.partition(fault.targets(), fault.peers());
      case KILL -> signalTargets("KILL");
      case STOP -> signalTargets("TERM");
      case PAUSE -> {
        signalTargets("STOP");
        fault.targets().forEach(node -> nodes.get(node).note(TrialLog.PAUSED));
      }
    }
  }

  private void endFault() throws IOException {
    if (fault.action() == LabFault.Action.PAUSE) {
      fault.targets().forEach(node -> nodes.get(node).note(TrialLog.RESUMED));
      signalTargets("CONT");
    } else {
      network.heal();
    }
  }

  private void signalTargets(String signal) throws IOException {
    for (int node : fault.targets()) {
      nodes.get(node).signal(signal);
    }
  }

  private static void sleepUntil(long startNanos, Duration later) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(startNanos + later.toNanos() - System.nanoTime());
  }

  @Override
  public void close() {
    nodes.forEach(RealNode::close);
    network.close();
  }
}
