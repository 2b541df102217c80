package dev.skew.clustertest.example;

import dev.skew.clustertest.PekkoCluster;
import dev.skew.system.pekko.adapter.WorkloadAdapter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.junit.jupiter.api.Test;

public class ProfilesExample {
  static class Adapter implements WorkloadAdapter<Void> {
    @Override
    public CompletionStage<Optional<String>> read(ActorSystem<Void> system, String user) {
      var profile = ClusterSharding.get(system).entityRefFor(Profiles.TYPE, user);
      CompletionStage<String> name = profile.ask(Profiles.Show::new, Duration.ofSeconds(3));
      return name.thenApply(text -> text.isEmpty() ? Optional.empty() : Optional.of(text));
    }

    @Override
    public CompletionStage<Done> write(ActorSystem<Void> system, String user, String name) {
      var profile = ClusterSharding.get(system).entityRefFor(Profiles.TYPE, user);
      return profile.ask(replyTo -> new Profiles.Rename(name, replyTo), Duration.ofSeconds(3));
    }
  }

  @Test
  public void aReadSeesTheLatestName() {
    PekkoCluster.of(Profiles.class)
        .withConfig("profiles.conf")
        .withAdapter(Adapter.class)
        .withWorkload(/* requestsPerSecond= */ 20, /* keys= */ 100)
        .run(cluster -> cluster.perform("chaos node restart --nodes pekko-1"));
  }
}
