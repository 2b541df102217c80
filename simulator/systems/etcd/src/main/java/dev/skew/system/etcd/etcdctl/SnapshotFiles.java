package dev.skew.system.etcd.etcdctl;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Saved databases as files. The run keeps each under a name: a path on the backup volume, which the
 * bastion and all members share, or {@code HOST:PATH}. A file's content only refers to that name,
 * so it can be copied like any other.
 */
final class SnapshotFiles implements FileSource {

  static final String SHARED = "/backup/";

  private static final Pattern CONTENT = Pattern.compile("etcd database (\\S+) (\\S+)\n");

  /** The write or removal of a file. */
  @FunctionalInterface
  private interface Change {
    Turn run() throws FileException;
  }

  private final EtcdCluster cluster;
  private final VirtualFiles session;

  /**
   * The paths of the original files that this session has moved, deleted or overwritten, by
   * content.
   */
  private final Map<String, String> hidden;

  /**
   * The hosts of the files to which a snapshot was written, by {@code HOST:PATH}. The files may
   * have changed since.
   */
  private final Map<String, String> copies;

  /** Whether it has passed a change on to the session, which calls its sources again. */
  private boolean isChanging;

  SnapshotFiles(EtcdCluster cluster, ToolSpec.Session session) {
    this.cluster = cluster;
    this.session = session.files();
    this.hidden = session.state("hidden-snapshots");
    this.copies = session.state("snapshot-copies");
  }

  /** The name under which the run keeps a file of a host. */
  static String nameOf(@Nullable NodeId host, String path) {
    return path.startsWith(SHARED) ? path : prefix(host) + path;
  }

  /** The name of the database that a file holds, if it is a snapshot. */
  static Optional<String> nameIn(String content, EtcdSite site) {
    Matcher parts = CONTENT.matcher(content);
    if (!parts.matches()) {
      return Optional.empty();
    }
    SnapshotFile saved = site.snapshots().get(parts.group(1));
    if (saved == null || !content(parts.group(1), saved).equals(content)) {
      throw CommandError.unsupported(
          "a copy of a snapshot whose original has been overwritten or deleted");
    }
    return Optional.of(parts.group(1));
  }

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    if (!cluster.hasTools(host)) {
      return List.of();
    }
    List<VirtualFile> files =
        new ArrayList<>(List.of(VirtualFile.directory("/backup", cluster.startNanos())));
    cluster
        .site()
        .snapshots()
        .forEach(
            (name, saved) -> {
              String content = content(name, saved);
              pathOf(host, name)
                  .filter(path -> !hidden.containsKey(content))
                  .ifPresent(
                      path ->
                          files.add(
                              VirtualFile.text(path, saved.savedNanos(), () -> content)
                                  .withSize(saved.bytes())));
            });
    return files;
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    if (isAppend && text.isEmpty()) {
      return original(call, path).map(unchanged -> Turn.print(""));
    }
    if (cluster.hasTools(null) && CONTENT.matcher(text).matches()) {
      copies.put(prefix(call.host()) + path, call.host() == null ? "" : call.host().name());
    }
    return change(call, path, "overwrote", () -> session.write(call, path, text, isAppend));
  }

  @Override
  public Optional<Turn> remove(Call call, String path) throws FileException {
    boolean isOriginal = original(call, path).isPresent();
    return change(
        call, path, "deleted", () -> isOriginal ? Turn.print("") : session.remove(call, path));
  }

  /** Makes a change that affects snapshots, and deletes those that no file holds afterwards. */
  private Optional<Turn> change(Call call, String path, String verb, Change change)
      throws FileException {
    Optional<String> original = original(call, path);
    String top = prefix(call.host()) + path;
    if (isChanging
        || (original.isEmpty()
            && copies.keySet().stream().noneMatch(each -> VirtualFiles.isWithin(each, top)))) {
      return Optional.empty();
    }
    List<String> before = kept();
    original.ifPresent(content -> hidden.put(content, path));
    isChanging = true;
    try {
      Turn changed = change.run();
      List<String> after = kept();
      List<String> lost = before.stream().filter(name -> !after.contains(name)).toList();
      Turn turn =
          lost.isEmpty()
              ? changed
              : changed.andThen(done -> Steps.each(lost, SnapshotFiles::delete));
      Hazard loss =
          Hazard.minor("the backup volume", verb + " " + path, "no backup is left to restore from");
      boolean wasLast = after.isEmpty() && lost.stream().anyMatch(SnapshotFiles::isShared);
      return Optional.of(wasLast ? loss.after(turn) : turn);
    } catch (FileException e) {
      original.ifPresent(hidden::remove);
      throw e;
    } finally {
      isChanging = false;
      copies.entrySet().removeIf(copy -> read(copy).isEmpty());
    }
  }

  private static Turn delete(String name) {
    return Acts.of(ChaosLine.chaos(new EtcdAction.DeleteSnapshot(name)), "", "");
  }

  /** The names of the snapshots that a file on any host holds. */
  private List<String> kept() {
    List<String> copied = copies.entrySet().stream().flatMap(copy -> read(copy).stream()).toList();
    return cluster.site().snapshots().entrySet().stream()
        .filter(
            each -> {
              String content = content(each.getKey(), each.getValue());
              return !hidden.containsKey(content) || copied.contains(content);
            })
        .map(Map.Entry::getKey)
        .toList();
  }

  private Optional<String> read(Map.Entry<String, String> copy) {
    Call call =
        new Call("cat", List.of(), "", cluster.hosts().resolve(copy.getValue()).orElse(null), 0);
    return session
        .find(call, copy.getKey().substring(copy.getKey().indexOf('/')))
        .map(file -> file.content().get());
  }

  /** The content of the file at a path, if a snapshot has been saved there. */
  private Optional<String> original(Call call, String path) {
    return files(call.host()).stream()
        .filter(each -> !each.isDirectory() && each.path().equals(path))
        .findFirst()
        .map(each -> each.content().get());
  }

  private static boolean isShared(String name) {
    return name.startsWith("/") || !name.contains(":/");
  }

  private static Optional<String> pathOf(@Nullable NodeId host, String name) {
    if (!isShared(name)) {
      return name.startsWith(prefix(host))
          ? Optional.of(name.substring(prefix(host).length()))
          : Optional.empty();
    }
    return Optional.of(name.startsWith("/") ? name : SHARED + name);
  }

  private static String prefix(@Nullable NodeId host) {
    return (host == null ? "bastion" : host.name()) + ":";
  }

  private static String content(String name, SnapshotFile saved) {
    return "etcd database %s %x-%x\n".formatted(name, saved.hash(), saved.savedNanos());
  }
}
