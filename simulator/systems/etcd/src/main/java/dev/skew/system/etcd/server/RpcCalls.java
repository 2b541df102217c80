package dev.skew.system.etcd.server;

import dev.skew.world.kv.ClientResponse;
import dev.skew.world.meter.Histogram;
import dev.skew.world.network.Channel;
import dev.skew.world.node.NodeContext;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The gRPC layer of a member: it sends the responses, and counts each call once. */
@SuppressWarnings("EnumOrdinal") // the ordinals never leave this object
public final class RpcCalls {

  private static final int RPCS = EtcdRpc.values().length;

  private record Call(EtcdRpc rpc, long startNanos, int count) {}

  private final NodeContext context;
  private final GrpcCode contextError;
  private final Map<Long, Call> open = new HashMap<>(); // never iterated
  private final long[] started = new long[RPCS];
  private final long[][] handled = new long[RPCS][GrpcCode.values().length];
  private final Histogram[] durations = new Histogram[RPCS];
  private long receivedBytes;
  private long sentBytes;

  RpcCalls(NodeContext context, ServerOptions options) {
    this.context = context;
    // Until 3.6, the metrics interceptor finds no status in the error of an expired context.
    this.contextError =
        options.raftOnly() || options.isAtLeast(6) ? GrpcCode.DEADLINE_EXCEEDED : GrpcCode.UNKNOWN;
    Arrays.setAll(
        durations, rpc -> new Histogram(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10));
  }

  /** Identifies a request among those of all clients. Never 0. */
  static long key(NodeId client, long request) {
    return (client.index() + 1L) << 44 ^ request;
  }

  public long started(EtcdRpc rpc) {
    return started[rpc.ordinal()];
  }

  public long handled(EtcdRpc rpc, GrpcCode code) {
    return handled[rpc.ordinal()][code.ordinal()];
  }

  Histogram durations(EtcdRpc rpc) {
    return durations[rpc.ordinal()];
  }

  long receivedBytes() {
    return receivedBytes;
  }

  long sentBytes() {
    return sentBytes;
  }

  /** The code of a call whose own deadline passes. */
  GrpcCode contextError() {
    return contextError;
  }

  /** Opens a call that stands for {@code count} real ones. */
  void begin(EtcdRpc rpc, NodeId client, long request, int bytes, int count) {
    started[rpc.ordinal()] += count;
    receivedBytes += (long) count * bytes;
    open.put(key(client, request), new Call(rpc, context.nowNanos(), count));
  }

  /** The real calls that a call stands for; 1 once it has ended. */
  int count(long key) {
    Call call = open.get(key);
    return call == null ? 1 : call.count();
  }

  /** The method of a call that has not ended, or null. */
  @Nullable EtcdRpc find(long key) {
    Call call = open.get(key);
    return call == null ? null : call.rpc();
  }

  /** Counts the end of a call, unless it has ended before. */
  void end(long key, GrpcCode code) {
    Call call = open.remove(key);
    if (call != null) {
      handled[call.rpc().ordinal()][code.ordinal()] += call.count();
      durations(call.rpc()).observeNanos(context.nowNanos() - call.startNanos(), call.count());
    }
  }

  /** Responds even to a client that has given up, so that the checkers learn the outcome. */
  void respond(NodeId client, long request, KvStore.Applied result) {
    GrpcCode code = GrpcCode.of(result.error());
    long count = count(key(client, request));
    end(key(client, request), code == GrpcCode.DEADLINE_EXCEEDED ? contextError : code);
    ClientResponse response =
        new ClientResponse(
            request, result.outcome(), result.values(), "", result.revision(), result.error());
    sentBytes += count * response.sizeBytes();
    context.send(client, Channel.CLIENT_REPLY, response);
  }

  /** Counts a call of etcdctl that has failed without changing anything. */
  public void countFailed(EtcdRpc rpc, GrpcCode code, long tookNanos) {
    countStarted(rpc, 1);
    countHandled(rpc, code == GrpcCode.DEADLINE_EXCEEDED ? contextError : code, 1);
    durations(rpc).observeNanos(tookNanos);
  }

  /** Counts calls of watch clients, which send no simulated messages. */
  void countStarted(EtcdRpc rpc, int calls) {
    started[rpc.ordinal()] += calls;
  }

  void countHandled(EtcdRpc rpc, GrpcCode code, int calls) {
    handled[rpc.ordinal()][code.ordinal()] += calls;
  }

  /** Counts the payload of a stream. */
  void countSent(long bytes) {
    sentBytes += bytes;
  }

  int openCalls() {
    return open.size();
  }
}
