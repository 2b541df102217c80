package example.nodes;

import dev.skew.system.pekko.adapter.WorkloadAdapter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.LWWRegister;
import org.apache.pekko.cluster.ddata.LWWRegisterKey;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;

/** Registers in Distributed Data, where the write with the latest wall clock wins. */
public final class ReplicatedRegisters implements WorkloadAdapter<Void> {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  static Behavior<Void> create() {
    return Behaviors.setup(
        context -> {
          DistributedData.get(context.getSystem()).replicator();
          return Behaviors.empty();
        });
  }

  @Override
  public CompletionStage<Optional<String>> read(ActorSystem<Void> system, String key) {
    CompletionStage<Replicator.GetResponse<LWWRegister<String>>> response =
        AskPattern.ask(
            DistributedData.get(system).replicator(),
            replyTo ->
                new Replicator.Get<>(
                    LWWRegisterKey.<String>create(key), Replicator.readLocal(), replyTo),
            TIMEOUT,
            system.scheduler());
    return response.thenApply(
        answer ->
            answer instanceof Replicator.GetSuccess<LWWRegister<String>> found
                ? Optional.of(found.dataValue().getValue())
                : Optional.empty());
  }

  @Override
  public CompletionStage<Replicator.UpdateResponse<LWWRegister<String>>> write(
      ActorSystem<Void> system, String key, String value) {
    SelfUniqueAddress node = DistributedData.get(system).selfUniqueAddress();
    return AskPattern.ask(
        DistributedData.get(system).replicator(),
        replyTo ->
            new Replicator.Update<>(
                LWWRegisterKey.<String>create(key),
                LWWRegister.create(node, value),
                Replicator.writeLocal(),
                replyTo,
                register -> register.withValue(node, value)),
        TIMEOUT,
        system.scheduler());
  }
}
