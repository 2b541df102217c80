package dev.skew.system.pekko.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;
import dev.skew.system.pekko.builtin.Shop;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/**
 * The program of a real node: the built-in application on unmodified Pekko. It joins the seed node
 * that it reads from standard input, and ends with its actor system or with that input.
 */
final class NodeMain {

  static final String STARTED = "The actor system has started";
  static final String UP = "This node is up";

  private NodeMain() {}

  public static void main(String[] arguments) throws IOException {
    ActorSystem<Void> system =
        ActorSystem.create(
            Shop.create(), "app", ConfigFactory.load("dev/skew/system/pekko/builtin/shop.conf"));
    Cluster cluster = Cluster.get(system);
    cluster.registerOnMemberUp((Runnable) () -> System.out.println(UP));
    system.getWhenTerminated().thenRunAsync(() -> System.exit(0));
    System.out.println(STARTED);

    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String seed = input.readLine(); seed != null; seed = input.readLine()) {
      cluster.joinSeedNodes(List.of(AddressFromURIString.parse(seed)));
    }
    Runtime.getRuntime().halt(1);
  }
}
