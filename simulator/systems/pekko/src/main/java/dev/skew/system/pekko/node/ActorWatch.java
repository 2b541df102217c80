package dev.skew.system.pekko.node;

import dev.skew.system.pekko.process.RunningActor;
import dev.skew.system.pekko.process.RunningActor.Kind;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRefWithCell;

/** Reports the starts and stops of singletons, shards, entities and the application's actors. */
public final class ActorWatch {

  private static final String MANAGER =
      "org.apache.pekko.cluster.singleton.ClusterSingletonManager";
  private static final String SHARD = "org.apache.pekko.cluster.sharding.Shard";
  private static final String TYPED_MANAGER_PREFIX = "singletonManager";
  private static final String DATA_CENTER = "pekko.cluster.multi-data-center.self-data-center";

  /** The named children of a shard that are no entities. */
  private static final Set<String> SHARD_HELPERS =
      Set.of("RememberEntitiesStore", "HandOffStopper");

  private ActorWatch() {}

  /** Called when Pekko creates an actor's instance, so also at each restart. */
  public static void onStart(Object cell) {
    identify((ActorCell) cell).ifPresent(PekkoProgram.current().host()::onActorStarted);
  }

  public static void onStop(Object cell) {
    identify((ActorCell) cell).ifPresent(PekkoProgram.current().host()::onActorStopped);
  }

  private static Optional<RunningActor> identify(ActorCell cell) {
    ActorPath path = cell.self().path();
    String parentClass =
        cell.parent() instanceof ActorRefWithCell parent
            ? parent.underlying().props().actorClass().getName()
            : "";
    boolean hasOwnName = !path.name().startsWith("$");
    if (parentClass.equals(MANAGER) && hasOwnName) {
      return inDataCenter(cell, Kind.SINGLETON, singletonName(path.parent()));
    }
    if (parentClass.equals(SHARD) && hasOwnName && !SHARD_HELPERS.contains(path.name())) {
      return inDataCenter(cell, Kind.ENTITY, nameOf(path.parent().parent()) + "/" + nameOf(path));
    }
    if (cell.props().actorClass().getName().equals(SHARD)) {
      return inDataCenter(cell, Kind.SHARD, nameOf(path.parent()) + "/" + nameOf(path));
    }
    return path.elements().size() > 1 && path.elements().head().equals("user")
        ? Optional.of(new RunningActor(Kind.USER, path.toStringWithoutAddress()))
        : Optional.empty();
  }

  private static String singletonName(ActorPath manager) {
    String name = nameOf(manager);
    return name.startsWith(TYPED_MANAGER_PREFIX) && !name.equals(TYPED_MANAGER_PREFIX)
        ? name.substring(TYPED_MANAGER_PREFIX.length())
        : name;
  }

  /** Each data center has singletons and entities of its own. */
  private static Optional<RunningActor> inDataCenter(ActorCell cell, Kind kind, String name) {
    String center = cell.system().settings().config().getString(DATA_CENTER);
    return Optional.of(
        new RunningActor(kind, center.equals("default") ? name : name + "@" + center));
  }

  private static String nameOf(ActorPath path) {
    return URLDecoder.decode(path.name(), StandardCharsets.UTF_8);
  }
}
