package dev.skew.system.pekko.node;

import dev.skew.system.pekko.node.SimulatedTcp.Route;
import dev.skew.system.pekko.process.Frame;
import dev.skew.system.pekko.process.NodeSpec;
import java.net.InetSocketAddress;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** One connection that Artery writes to: first its header, and then one frame in each element. */
final class OutboundConnection extends GraphStageLogic {

  private final SimulatedTcp sockets;
  private final InetSocketAddress remote;
  private final Inlet<ByteString> in;
  private final AsyncCallback<Done> failure = createAsyncCallback(done -> failWithError());

  /** Null until Artery has written the header. */
  private @Nullable Opened opened;

  private boolean isAborted = true;

  @SuppressWarnings("ArrayRecordComponent") // it is never compared or changed
  private record Opened(Route route, long number, byte[] header) {}

  private OutboundConnection(
      FlowShape<ByteString, ByteString> shape, SimulatedTcp sockets, InetSocketAddress remote) {
    super(shape);
    this.sockets = sockets;
    this.remote = remote;
    this.in = shape.in();
    setHandler(shape.out(), eagerTerminateOutput());
    setHandler(
        in,
        new AbstractInHandler() {
          @Override
          public void onPush() {
            write(grab(in).toArrayUnsafe());
            pull(in);
          }

          @Override
          public void onUpstreamFinish() {
            isAborted = false;
            completeStage();
          }
        });
  }

  static GraphStage<FlowShape<ByteString, ByteString>> stage(
      SimulatedTcp sockets, InetSocketAddress remote) {
    FlowShape<ByteString, ByteString> shape =
        FlowShape.of(Inlet.create("tcp.in"), Outlet.create("tcp.out"));
    return new GraphStage<>() {
      @Override
      public FlowShape<ByteString, ByteString> shape() {
        return shape;
      }

      @Override
      public GraphStageLogic createLogic(Attributes attributes) {
        return new OutboundConnection(shape, sockets, remote);
      }
    };
  }

  @Override
  public void preStart() {
    if (sockets.isNode(remote.getHostString()) && remote.getPort() == NodeSpec.PORT) {
      pull(in);
    } else {
      failWithError();
    }
  }

  private void write(byte[] bytes) {
    Opened connection = opened;
    if (connection == null) {
      Route route = new Route(remote.getHostString(), Frame.isControl(bytes));
      opened = new Opened(route, sockets.open(this), bytes);
    } else {
      sockets.send(
          connection.route().peer(), new Frame(connection.number(), connection.header(), bytes));
    }
  }

  boolean uses(Route route) {
    return opened != null && opened.route().equals(route);
  }

  /** The machine's connection has failed. */
  void fail() {
    isAborted = false;
    failure.invoke(Done.done());
  }

  private void failWithError() {
    failStage(
        new StreamTcpException(
            "The connection to %s:%d has failed"
                .formatted(remote.getHostString(), remote.getPort())));
  }

  @Override
  public void postStop() {
    if (opened != null) {
      sockets.close(this, opened.route(), isAborted);
    }
  }
}
