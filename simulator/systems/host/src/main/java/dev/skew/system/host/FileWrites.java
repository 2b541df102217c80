package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.MACHINE;

import dev.skew.kernel.Reason;
import dev.skew.kernel.text.PercentEncoding;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.host.tools.ConfigFiles;
import dev.skew.system.host.tools.HostAction.WriteFile;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.node.ConfigFile;
import dev.skew.world.topology.NodeId;
import java.util.Optional;

/** {@code chaos host write-file}, which editors and redirections record. */
final class FileWrites {

  private static final Flag<String> PATH =
      encoded("path", "PATH", "configuration file, such as /etc/default/etcd").withDefault(null);
  private static final Flag<String> TEXT = encoded("text", "TEXT", "new content, percent-encoded");

  static final FaultType<WriteFile> TYPE =
      FaultType.on(MACHINE, "host", "write-file", WriteFile.class)
          .asServerSetup()
          .atOnce()
          .with(PATH, WriteFile::path)
          .with(TEXT, WriteFile::text)
          .makeRecord("replace a configuration file, which the server reads at its next start")
          .phrase("replace {path}[ with {text}]")
          .refuse(FileWrites::refuse)
          .referringTo(WriteFile::path, HostReason.NO_CONFIG_FILE)
          .apply(
              active ->
                  active
                      .nodes()
                      .forEach(
                          node -> file(active, node).orElseThrow().setText(active.fault().text())));

  private FileWrites() {}

  private static Flag<String> encoded(String name, String value, String help) {
    return new Flag<>(
        name,
        value,
        word -> PercentEncoding.decode(word, ConfigFiles.MAX_ENCODED_LENGTH),
        PercentEncoding::encode,
        "",
        help);
  }

  private static Optional<Reason> refuse(ActiveFault<WriteFile> active) {
    return NodeFaults.refuseClients(active)
        .or(
            () ->
                active.nodes().stream().flatMap(node -> refuse(active, node).stream()).findFirst());
  }

  private static Optional<Reason> refuse(ActiveFault<WriteFile> active, NodeId node) {
    if (active.isMachineDown(node)) {
      return Optional.of(HostReason.MACHINE_DOWN.with(node));
    }
    Optional<ConfigFile> file = file(active, node);
    return file.isEmpty()
        ? Optional.of(HostReason.NO_CONFIG_FILE.with(node, active.fault().path()))
        : file.get().unsupported(active.fault().text()).map(HostReason.UNSUPPORTED_SETTING::with);
  }

  private static Optional<ConfigFile> file(ActiveFault<WriteFile> active, NodeId node) {
    return active.get(Cluster.class).software(node).configFiles().stream()
        .filter(each -> each.path().equals(active.fault().path()))
        .findFirst();
  }
}
