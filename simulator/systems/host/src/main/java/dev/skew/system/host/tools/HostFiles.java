package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.LogFile;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.host.Filesystem;
import dev.skew.world.host.HostFile;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.DiskUsage;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The files that take space on a node. Deleting, emptying or moving those of a fault repairs it.
 */
record HostFiles(Hosts hosts) implements FileSource {
  /** Files that would configure a real host. Earlier sources handle those that are simulated. */
  private static final String UNREAD_SETTINGS =
      "/(etc|lib|run)/(.*\\.(conf|cnf|service|timer|ya?ml|ini|sources)|fstab|(cron|logrotate).*)";

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    if (host == null) {
      return List.of();
    }
    OperatingSystem os = hosts.premises().operatingSystem(host);
    long now = hosts.premises().dateNanos(host);
    List<VirtualFile> files =
        new ArrayList<>(
            List.of(
                VirtualFile.directory("/var/spool", now),
                VirtualFile.directory(os.storage().dataDirectory(), now).withOwner(os.unit())));
    files.add(log(host, "/var/log/syslog", entry -> true, JournalEntry::line));
    Predicate<JournalEntry> isKernel = entry -> entry.identifier().equals(JournalEntry.KERNEL);
    files.add(log(host, "/var/log/kern.log", isKernel, JournalEntry::line));
    for (LogFile each : ToolProvider.of(hosts.machine(host)).logFiles()) {
      Function<JournalEntry, String> format =
          entry ->
              each.format().line(entry.source().level(), entry.writtenNanos(), entry.message());
      files.add(log(host, each.path(), entry -> entry.identifier().equals(os.unit()), format));
    }
    for (DiskUsage each : os.storage().files()) {
      files.add(
          os.storage()
              .find(each.path())
              .map(file -> ofHost(file, os, now))
              .orElseGet(() -> ofServerOrSystem(each, os, now)));
    }
    return files;
  }

  private VirtualFile ofHost(HostFile file, OperatingSystem os, long now) {
    long ageNanos = hosts.premises().nowNanos() - file.writtenNanos();
    // The true date stays the same, whatever has happened to the host's clock since then.
    long modified = ageNanos == 0 ? now : hosts.premises().dateNanos(null) - ageNanos;
    String owner =
        switch (file.kind()) {
          case ARCHIVE, FILLER, DATA -> os.unit();
          case LOG, SPOOL -> "app";
        };
    return sized(file.usage(), file.isDirectory(), owner, modified);
  }

  private static VirtualFile ofServerOrSystem(DiskUsage usage, OperatingSystem os, long now) {
    // An entry can represent many files, and is then a directory without a listing.
    boolean isFile = usage.files() == 1 && usage.path().matches(".*(/db|\\.[^/]+)");
    String owner = usage.path().startsWith(os.storage().dataDirectory()) ? os.unit() : "root";
    return sized(usage, !isFile, owner, now);
  }

  private static VirtualFile sized(
      DiskUsage usage, boolean isDirectory, String owner, long modifiedNanos) {
    Supplier<String> content = () -> usage.bytes() == 0 ? "" : VirtualFile.NO_CONTENT;
    return new VirtualFile(usage.path(), isDirectory, owner, modifiedNanos, usage::bytes, content);
  }

  private VirtualFile log(
      NodeId host,
      String path,
      Predicate<JournalEntry> filter,
      Function<JournalEntry, String> format) {
    return VirtualFile.text(
        path,
        hosts.premises().dateNanos(host),
        () -> Text.lines(JournalEntry.list(hosts, host).stream().filter(filter).map(format)));
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    NodeId host = call.host();
    if (host == null) {
      return Optional.empty();
    }
    Node node = new Node(hosts, host, call);
    if (!isAppend && belongsToFault(node.os(), path)) {
      if (node.os().storage().find(path).filter(HostFile::isDirectory).isPresent()) {
        throw new FileException("Is a directory");
      }
      return Optional.of(freeSpace(node, path, new HostAction.Truncate(path)));
    }
    if (path.matches(UNREAD_SETTINGS)) {
      throw FileException.unsupported("no simulated program reads this file");
    }
    Filesystem filesystem = node.os().storage().filesystemOf(path);
    if (!text.isEmpty()
        && !call.isRoot()
        && !path.startsWith("/dev/")
        && (filesystem.availableBytes() == 0 || filesystem.freeInodes() == 0)) {
      throw new FileException("No space left on device");
    }
    return Optional.empty();
  }

  @Override
  public Optional<Turn> remove(Call call, String path) {
    NodeId host = call.host();
    if (host == null || !belongsToFault(hosts.premises().operatingSystem(host), path)) {
      return Optional.empty();
    }
    Node node = new Node(hosts, host, call);
    return Optional.of(freeSpace(node, path, new HostAction.Remove(path)));
  }

  /** The runbooks of earlier models expect an action that names no file. */
  private static Turn freeSpace(Node node, String path, HostAction action) {
    Model model = node.hosts().premises().find(Cluster.class).orElseThrow().scenario().model();
    boolean isUnnamed = isFiller(node.os(), path) && !model.scoresJudgment();
    return node.run(chaos(isUnnamed ? new HostAction.FreeDisk() : action));
  }

  static boolean belongsToFault(OperatingSystem os, String path) {
    return os.storage().find(path).isPresent();
  }

  private static boolean isFiller(OperatingSystem os, String path) {
    return os.storage().filler().filter(file -> file.path().equals(path)).isPresent();
  }
}
