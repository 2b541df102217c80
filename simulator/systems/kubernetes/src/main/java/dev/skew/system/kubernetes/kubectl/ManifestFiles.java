package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.fault.Configurations;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The manifests of the scenario as files on the bastion, like a checkout of a team's repository. A
 * session can edit its copy.
 */
final class ManifestFiles implements FileSource {

  static final String DIRECTORY = VirtualFiles.HOME + "/manifests";

  private static final int MAX_EDITED_CHARACTERS = 1_000_000;

  private final ToolSpec.Session session;
  private final Map<String, String> edited;

  ManifestFiles(ToolSpec.Session session) {
    this.session = session;
    this.edited = session.state("edited-manifests");
  }

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    Premises premises = session.hosts().premises();
    KubernetesSettings settings =
        premises.find(KubernetesCluster.class).map(KubernetesCluster::settings).orElse(null);
    if (host != null || settings == null) {
      return List.of();
    }
    long modifiedNanos = new Times(premises).date(0);
    List<VirtualFile> files = new ArrayList<>();
    for (Manifest each : settings.objects()) {
      String path = path(each.key(), settings);
      Supplier<String> original = () -> Yaml.write(Configurations.of(each, settings));
      files.add(
          VirtualFile.text(
                  path,
                  modifiedNanos,
                  () -> edited.containsKey(path) ? edited.get(path) : original.get())
              .withOwner("oncall"));
    }
    return files;
  }

  private static String path(ObjectKey key, KubernetesSettings settings) {
    String namespace =
        key.namespace().isEmpty() || key.namespace().equals(settings.namespace())
            ? ""
            : "_" + key.namespace();
    return DIRECTORY + "/" + key.kind().singular() + "-" + key.name() + namespace + ".yaml";
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    Optional<VirtualFile> file =
        VirtualFiles.isWithin(path, DIRECTORY)
            ? files(call.host()).stream().filter(each -> each.path().equals(path)).findFirst()
            : Optional.empty();
    if (file.isEmpty()) {
      return Optional.empty();
    }
    String content = (isAppend ? file.get().content().get() : "") + text;
    int others =
        edited.values().stream().mapToInt(String::length).sum()
            - edited.getOrDefault(path, "").length();
    if (others + content.length() > MAX_EDITED_CHARACTERS) {
      throw new FileException("Disk quota exceeded (a session can store 1 MB of edited manifests)");
    }
    edited.put(path, content);
    return Optional.of(Turn.print(""));
  }
}
