package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.scenario.Workload.Route;
import dev.skew.rehearse.scenario.Workload.Way;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** A client's routing: a named policy or a node name. */
record RouteShape() implements Shape<Route> {

  private static final List<Way> POLICIES =
      List.of(Way.ROUND_ROBIN, Way.LEADER, Way.NEAREST_REGION);

  @Override
  public @Nullable Route read(Node node, Place place, @Nullable Route base) {
    if (YamlNodes.isText(node)) {
      for (Way policy : POLICIES) {
        if (policy.label().equals(YamlNodes.text(node))) {
          return new Route(policy, null);
        }
      }
    }
    String name = NodeNames.NODE.read(node, place, null);
    return name == null ? null : new Route(Way.FIXED, name);
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return NodeNames.NODE.schema(definitions);
  }

  @Override
  public String description() {
    return "round-robin, leader, nearest-region or a node name";
  }

  @Override
  public String write(Route value) {
    return value.fixed().orElse(value.way().label());
  }
}
