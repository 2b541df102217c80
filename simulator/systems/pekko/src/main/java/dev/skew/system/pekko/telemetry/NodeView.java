package dev.skew.system.pekko.telemetry;

import dev.skew.system.pekko.api.Membership;
import java.util.List;

/**
 * What the process of a node with Pekko Cluster knows at one moment.
 *
 * @param shards its shards, each as {@code TYPE/SHARD}
 * @param entities its entities, each as {@code TYPE/ID}
 */
public record NodeView(Membership membership, List<String> shards, List<String> entities) {

  public NodeView {
    shards = List.copyOf(shards);
    entities = List.copyOf(entities);
  }
}
