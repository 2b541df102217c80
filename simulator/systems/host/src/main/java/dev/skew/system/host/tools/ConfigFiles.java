package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.text.PercentEncoding;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.world.node.ConfigFile;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The configuration files of a node's server. Root can change them, which is recorded. */
public record ConfigFiles(Hosts hosts) implements FileSource {

  /** The longest text that fits in a {@code chaos} line with the other flags. */
  public static final int MAX_ENCODED_LENGTH = 3_800;

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    return of(host).stream()
        .map(file -> VirtualFile.text(file.path(), hosts.premises().dateNanos(host), file::text))
        .toList();
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    NodeId host = call.host();
    ConfigFile file =
        of(host).stream().filter(each -> each.path().equals(path)).findFirst().orElse(null);
    if (host == null || file == null) {
      return Optional.empty();
    }
    if (!call.isRoot()) {
      throw new FileException("Permission denied");
    }
    String content = (isAppend ? file.text() : "") + text;
    if (PercentEncoding.encode(content).length() > MAX_ENCODED_LENGTH) {
      throw new FileException(
          "File too large (Skew keeps about 2,500 characters; delete the lines that are not needed)");
    }
    Optional<String> unsupported = file.unsupported(content);
    if (unsupported.isPresent()) {
      throw FileException.unsupported(unsupported.get());
    }

    return Optional.of(
        content.equals(file.text())
            ? Turn.print("")
            : new Node(hosts, host, call).run(chaos(new HostAction.WriteFile(path, content))));
  }

  private List<ConfigFile> of(@Nullable NodeId host) {
    return host == null ? List.of() : hosts.premises().configFiles(host);
  }
}
