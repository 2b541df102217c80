package dev.skew.system.etcd.server;

import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.topology.NodeId;

/** A process that exits with a fatal error before it listens. */
record FailedStart(NodeContext context, String error) implements NodeProcess {

  @Override
  public void onStart() {
    context.panic(error);
  }

  @Override
  public void onMessage(NodeId from, Channel channel, WireMessage message) {
    throw new AssertionError("the process has exited");
  }

  @Override
  public void onTimer(Object token) {
    throw new AssertionError("the process has exited");
  }

  @Override
  public void onTerminate() {
    throw new AssertionError("the process has exited");
  }
}
