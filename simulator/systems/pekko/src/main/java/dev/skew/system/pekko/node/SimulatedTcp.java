package dev.skew.system.pekko.node;

import dev.skew.system.pekko.process.Frame;
import dev.skew.system.pekko.process.NodeHost;
import dev.skew.system.pekko.process.SimulatedProcess;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.scaladsl.Tcp;
import org.apache.pekko.util.ByteString;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;
import scala.runtime.BoxedUnit;

/**
 * Stands in for the sockets of Artery's TCP transport. Everything above them is Pekko's own code,
 * including handshakes, quarantine and the redelivery of system messages.
 */
public final class SimulatedTcp {

  private static final InetSocketAddress ANY_PEER = InetSocketAddress.createUnresolved("peer", 0);

  /** The frames of a peer that belong to one of Artery's streams. */
  private record Origin(String peer, int stream) {}

  private record Inbound(long connection, Feed<ByteString> bytes) {}

  /** Artery's control stream has a connection of the machine to itself; the others share one. */
  record Route(String peer, boolean isControl) {}

  private final NodeHost host;
  private final Feed<Tcp.IncomingConnection> accepted = new Feed<>();
  private final Map<Origin, Inbound> inbound = new HashMap<>(); // never iterated
  private final List<OutboundConnection> outbound = new ArrayList<>();

  SimulatedTcp(NodeHost host) {
    this.host = host;
  }

  /** Stands in for {@code Tcp.bind}. */
  public static org.apache.pekko.stream.scaladsl.Source<
          Tcp.IncomingConnection, Future<Tcp.ServerBinding>>
      bind(
          Tcp tcp,
          String address,
          int port,
          int backlog,
          scala.collection.immutable.Iterable<?> options,
          boolean halfClose,
          Duration idleTimeout) {
    Tcp.ServerBinding binding =
        new Tcp.ServerBinding(
            InetSocketAddress.createUnresolved(address, port),
            () -> Future.successful(BoxedUnit.UNIT),
            Future.successful(Done.done()));
    return Source.fromGraph(PekkoProgram.current().tcp().accepted)
        .mapMaterializedValue(unused -> Future.successful(binding))
        .asScala();
  }

  /** Stands in for {@code Tcp.outgoingConnection}. Artery ignores the materialized value. */
  public static org.apache.pekko.stream.scaladsl.Flow<ByteString, ByteString, NotUsed>
      outgoingConnection(
          Tcp tcp,
          InetSocketAddress remote,
          Option<?> local,
          scala.collection.immutable.Iterable<?> options,
          boolean halfClose,
          Duration connectTimeout,
          Duration idleTimeout) {
    SimulatedTcp sockets = PekkoProgram.current().tcp();
    return Flow.fromGraph(OutboundConnection.stage(sockets, remote)).asScala();
  }

  /**
   * Puts Artery's pooled buffers on the heap, which frees those of an ended process sooner. An
   * offset tells them from the buffers that only wrap a received frame.
   */
  public static ByteBuffer allocateDirect(int capacity) {
    return ByteBuffer.allocate(capacity + 1).slice(1, capacity);
  }

  /** Whether a buffer belongs to Artery's pool. */
  public static boolean isDirect(ByteBuffer buffer) {
    return buffer.arrayOffset() > 0;
  }

  void receive(String peer, Frame frame) {
    Origin origin = new Origin(peer, Frame.streamOf(frame.header()));
    Inbound current = inbound.get(origin);
    if (current == null || current.connection() != frame.connection()) {
      if (current != null) {
        current.bytes().complete();
      }
      current = accept(frame);
      inbound.put(origin, current);
    }
    current.bytes().offer(ByteString.fromArrayUnsafe(frame.bytes()));
  }

  private Inbound accept(Frame first) {
    Feed<ByteString> bytes = new Feed<>();
    bytes.offer(ByteString.fromArrayUnsafe(first.header()));
    Flow<ByteString, ByteString, NotUsed> flow =
        Flow.fromSinkAndSource(Sink.<ByteString>ignore(), Source.fromGraph(bytes));
    accepted.offer(new Tcp.IncomingConnection(ANY_PEER, ANY_PEER, flow.asScala()));
    return new Inbound(first.connection(), bytes);
  }

  boolean isNode(String hostName) {
    return host.isNode(hostName);
  }

  /** Returns a number for a new connection, which no earlier process of the machine has used. */
  long open(OutboundConnection connection) {
    outbound.add(connection);
    return SimulatedProcess.current().random().nextLong();
  }

  void send(String peer, Frame frame) {
    host.send(peer, frame);
  }

  /** Pekko resets a connection whose stream has failed, so its kernel retransmits nothing more. */
  void close(OutboundConnection connection, Route route, boolean isAborted) {
    if (outbound.remove(connection) && isAborted) {
      host.resetConnection(route.peer(), route.isControl());
    }
  }

  void onConnectionFailed(Route route) {
    outbound.stream().filter(each -> each.uses(route)).toList().forEach(OutboundConnection::fail);
  }
}
