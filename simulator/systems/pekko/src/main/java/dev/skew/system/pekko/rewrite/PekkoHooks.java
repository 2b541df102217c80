package dev.skew.system.pekko.rewrite;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The places at which the simulation enters Pekko and Scala. They are the reason why only tested
 * versions are accepted. The stand-ins are named in text, since Skew's class loader must not load
 * them.
 */
final class PekkoHooks {

  private static final String NODE = "dev/skew/system/pekko/node/";
  private static final String CALLS = NODE + "PekkoCalls";
  private static final String TCP = NODE + "SimulatedTcp";
  private static final String PEKKO = "org/apache/pekko/";
  private static final String ARTERY_TCP = PEKKO + "remote/artery/tcp/ArteryTcpTransport";
  private static final String BUFFER_POOL = PEKKO + "remote/artery/EnvelopeBufferPool";
  private static final String AWAIT_LATCH = "scala/concurrent/impl/CompletionLatch";
  private static final String ANY_CALLER = "";
  private static final List<String> COUNTERS =
      List.of(
          "Ljava/util/concurrent/atomic/AtomicInteger;",
          "Ljava/util/concurrent/atomic/AtomicLong;");

  /**
   * A call that goes to the static method of the same name in a stand-in.
   *
   * @param caller the beginning of the names of the classes whose calls are redirected
   */
  private record Redirect(String caller, String owner, String name, String standIn) {}

  private static final List<Redirect> REDIRECTS =
      List.of(
          new Redirect(
              PEKKO, PEKKO + "dispatch/ExecutorServiceFactory", "createExecutorService", CALLS),
          new Redirect(PEKKO, "scala/concurrent/Await$", "result", CALLS),
          new Redirect(ANY_CALLER, AWAIT_LATCH, "acquireSharedInterruptibly", CALLS),
          new Redirect(ANY_CALLER, AWAIT_LATCH, "tryAcquireSharedNanos", CALLS),
          new Redirect(PEKKO, "com/typesafe/config/ConfigFactory", "defaultReference", CALLS),
          new Redirect(ANY_CALLER, "scala/concurrent/ExecutionContext$", "global", CALLS),
          new Redirect(ARTERY_TCP, PEKKO + "stream/scaladsl/Tcp", "bind", TCP),
          new Redirect(ARTERY_TCP, PEKKO + "stream/scaladsl/Tcp", "outgoingConnection", TCP),
          new Redirect(BUFFER_POOL, "java/nio/ByteBuffer", "allocateDirect", TCP),
          new Redirect(BUFFER_POOL, "java/nio/ByteBuffer", "isDirect", TCP));

  private PekkoHooks() {}

  /** The static method that a class calls instead; null if the call stays. */
  static @Nullable Call standInFor(String caller, Call call, boolean isStatic) {
    for (Redirect redirect : REDIRECTS) {
      if (redirect.name().equals(call.name())
          && redirect.owner().equals(call.owner())
          && caller.startsWith(redirect.caller())) {
        return isStatic
            ? new Call(redirect.standIn(), call.name(), call.descriptor())
            : call.asStaticIn(redirect.standIn());
      }
    }
    return null;
  }

  /** The method that is told, with the actor's cell, when a method begins; null for most. */
  static @Nullable Call observerOf(String owner, String method) {
    if (method.equals("newActor") && owner.equals(PEKKO + "actor/ActorCell")) {
      return new Call(NODE + "ActorWatch", "onStart", "(Ljava/lang/Object;)V");
    }
    if (method.equals("finishTerminate") && owner.equals(PEKKO + "actor/dungeon/FaultHandling")) {
      return new Call(NODE + "ActorWatch", "onStop", "(Ljava/lang/Object;)V");
    }
    return null;
  }

  /** Whether a field holds a counter that all actor systems of a JVM share. */
  static boolean isSharedCounter(String owner, String descriptor, boolean isStatic) {
    return COUNTERS.contains(descriptor)
        && (isStatic
            ? owner.startsWith(PEKKO)
            : owner.equals(PEKKO + "stream/impl/SeqActorNameImpl"));
  }
}
