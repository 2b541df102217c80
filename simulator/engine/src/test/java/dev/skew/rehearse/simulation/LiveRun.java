package dev.skew.rehearse.simulation;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.run.Run;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.node.NodeActor;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A run with seed 1 that a test advances step by step, with access to its cluster. */
public final class LiveRun implements AutoCloseable {

  private final Run run;
  private final Cluster cluster;

  public LiveRun(String scenario) {
    List<Cluster> built = new ArrayList<>();
    run =
        Run.begin(
            RunRequest.of(TestScenarios.read(scenario), 1),
            new RunListener() {
              @Override
              public List<Onlooker> onlookers(Cluster watched) {
                built.add(watched);
                return List.of();
              }
            });
    cluster = built.get(0);
  }

  public Cluster cluster() {
    return cluster;
  }

  public void advanceTo(int second) {
    run.advanceTo(second * SimTime.SECOND);
  }

  /** Performs an operator command at the current time. */
  public void perform(String line) {
    try {
      run.perform(line);
    } catch (FaultSyntaxException e) {
      throw new AssertionError(line, e);
    }
  }

  /** Reports what {@link Cluster#tell} sends to machines from now on; they still receive it. */
  public void onCommand(BiConsumer<NodeId, NodeActor.Command> observer) {
    List<Cluster.Host> hosts = new ArrayList<>();
    cluster.hosts().forEach(hosts::add);
    for (Cluster.Host host : hosts) {
      Behavior<NodeActor.Command> forward =
          Behaviors.receiveMessage(
              command -> {
                observer.accept(host.id(), command);
                host.actor().tell(command);
                return Behaviors.same();
              });
      ActorRef<NodeActor.Command> tap = cluster.actors().spawn(forward, "tap-" + host.id().name());
      cluster.add(new Cluster.Host(host.id(), tap, host.handle(), host.software()));
    }
  }

  @Override
  public void close() {
    run.close();
  }
}
