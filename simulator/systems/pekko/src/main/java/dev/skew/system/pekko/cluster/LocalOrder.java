package dev.skew.system.pekko.cluster;

import dev.skew.kernel.TraceFields;
import dev.skew.system.pekko.process.NodeProgram;
import dev.skew.world.network.WireMessage;
import java.util.function.Consumer;

/** Work for a node's actor system that does not cross the network, but waits during a pause. */
public record LocalOrder(String kind, Consumer<NodeProgram> action) implements WireMessage {

  @Override
  public int sizeBytes() {
    return 0;
  }

  @Override
  public void describe(TraceFields fields) {}
}
