package dev.skew.system.kubernetes.node;

import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.ProcessUsage;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.node.WalDisk;
import dev.skew.world.topology.NodeId;

/** The kubelet as the server of its machine. {@link Kubelet} acts while this process runs. */
public record KubeletSoftware(WalDisk<?> disk) implements ServerSoftware {
  private static final ProcessUsage USAGE = new ProcessUsage(96L << 20, 32, 1);

  @Override
  public NodeProcess boot(NodeContext context, int incarnation) {
    return new NodeProcess() {
      @Override
      public void onMessage(NodeId from, Channel channel, WireMessage message) {}

      @Override
      public void onTimer(Object token) {}

      @Override
      public void onTerminate() {
        context.exit();
      }

      @Override
      public ProcessUsage usage() {
        return USAGE;
      }
    };
  }
}
