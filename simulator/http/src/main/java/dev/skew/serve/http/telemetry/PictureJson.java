package dev.skew.serve.http.telemetry;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.scene.ConnectionWindow.Connection;
import dev.skew.rehearse.scene.Scene;
import dev.skew.rehearse.scene.SceneNode;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the picture of a cluster needs besides its servers.
 *
 * @param windowNanos the time that the connections' counts cover; empty to withhold them
 */
record PictureJson(
    List<Machine> clients,
    List<Connection> connections,
    OptionalLong windowNanos,
    List<SceneNode> silentLeaders)
    implements JsonObject.Fields {

  /**
   * @param scene the servers that the caller may see
   * @param showsMessages whether to add the current numbers of messages
   */
  static PictureJson of(SandboxRun run, Scene scene, boolean showsMessages) {
    List<Machine> clients =
        run.premises().machines().stream().filter(each -> each.handle() == null).toList();
    Set<NodeId> shown = new TreeSet<>();
    scene.nodes().forEach(each -> shown.add(each.id()));
    clients.forEach(each -> shown.add(each.id()));
    return new PictureJson(
        clients,
        run.connections().now().stream()
            .filter(each -> shown.contains(each.from()) && shown.contains(each.to()))
            .toList(),
        showsMessages ? OptionalLong.of(run.connections().windowNanos()) : OptionalLong.empty(),
        run.scenes().silentLeaders(scene));
  }

  @Override
  public void writeTo(JsonObject json) {
    json.putObjects(
        "clients",
        clients,
        (out, client) -> out.put("name", client.id().name()).put("region", client.region().name()));
    json.putObjects(
        "silentLeaders",
        silentLeaders,
        (out, node) ->
            out.put("name", node.id().name())
                .put("role", node.consensus() == null ? "primary" : "leader"));
    json.putObjects("connections", connections, this::write);
    windowNanos.ifPresent(nanos -> json.putSeconds("windowSeconds", nanos));
  }

  private void write(JsonObject json, Connection connection) {
    json.put("from", connection.from().name()).put("to", connection.to().name());
    if (windowNanos.isPresent()) {
      json.put("delivered", connection.delivered())
          .put("dropped", connection.dropped())
          .put("lostPackets", connection.lostPackets());
    }
  }
}
