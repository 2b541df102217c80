package dev.skew.world.host;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.node.DiskUsage;
import dev.skew.world.node.ServerSoftware;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The filesystems of a host, derived from the files of its server and of other processes. */
public final class Storage {

  /** The installed system. */
  private static final DiskUsage SYSTEM = new DiskUsage("/usr", 4L << 30, 80_000);

  private final HostSpec spec;
  private final ServerSoftware software;
  private final String dataDirectory;
  private final List<Neighbor> neighbors;

  private final List<DiskUsage> archives = new ArrayList<>(0);
  private final String fillerPath;

  Storage(HostSetup setup, List<Neighbor> neighbors) {
    this.spec = setup.spec();
    this.software = setup.software();
    this.dataDirectory = software.dataDirectory(setup.unit());
    this.fillerPath = dataDirectory + "/" + setup.inventory().filler();
    if (software.isStateful()) {
      setup.inventory().archives().forEach(each -> archives.add(inDataDirectory(each)));
    }
    this.neighbors = neighbors;
  }

  /** The root filesystem, then that of the data if it is separate. */
  public List<Filesystem> filesystems() {
    return filesystems(software.isStateful() && software.disk().isFull());
  }

  private List<Filesystem> filesystems(boolean isFilled) {
    Filesystem root =
        new Filesystem("/dev/sda1", "/", spec.diskBytes(), SYSTEM.bytes(), SYSTEM.files());
    for (Neighbor each : neighbors) {
      root = root.plus(each.diskBytes(), each.inodes());
    }
    check(
        root.usedBytes() >= SYSTEM.bytes() && root.usedInodes() >= SYSTEM.files(),
        "other processes left the root filesystem with %d bytes in %d files",
        root.usedBytes(),
        root.usedInodes());
    boolean isSeparate = spec.dataDiskBytes() > 0;
    Filesystem data =
        isSeparate ? new Filesystem("/dev/sda2", dataDirectory, spec.dataDiskBytes(), 0, 0) : root;
    for (DiskUsage each : software.diskUsage()) {
      data = data.plus(each.bytes(), each.files());
    }
    for (DiskUsage each : archives) {
      data = data.plus(each.bytes(), each.files());
    }
    if (isFilled) {
      data = data.plus(data.availableBytes(), 0);
    }
    return isSeparate ? List.of(root, data) : List.of(data);
  }

  /** The files and directories that take space, with absolute paths. */
  public List<DiskUsage> files() {
    List<DiskUsage> files = new ArrayList<>(List.of(SYSTEM));
    for (DiskUsage each : software.diskUsage()) {
      files.add(inDataDirectory(each));
    }
    files.addAll(archives);
    neighbors.forEach(each -> each.file().ifPresent(files::add));
    filler().ifPresent(files::add);
    return files;
  }

  /** The file with which {@code chaos node disk --fault full} has filled the data filesystem. */
  public Optional<DiskUsage> filler() {
    if (!software.isStateful() || !software.disk().isFull()) {
      return Optional.empty();
    }
    List<Filesystem> all = filesystems(/* isFilled= */ false);
    return Optional.of(new DiskUsage(fillerPath, all.get(all.size() - 1).availableBytes(), 1));
  }

  /** Whether a path is an old file in the data directory that nothing needs. */
  public boolean isArchive(String path) {
    return archives.stream().anyMatch(each -> each.path().equals(path));
  }

  void clearArchive(String path, boolean isDeleted) {
    archives.removeIf(each -> each.path().equals(path));
    if (!isDeleted) {
      archives.add(new DiskUsage(path, 0, 1));
    }
  }

  private DiskUsage inDataDirectory(DiskUsage file) {
    return new DiskUsage(dataDirectory + "/" + file.path(), file.bytes(), file.files());
  }

  public String dataDirectory() {
    return dataDirectory;
  }

  Filesystem root() {
    return filesystems().get(0);
  }

  /** The filesystem that holds the server's data. */
  public Filesystem data() {
    List<Filesystem> all = filesystems();
    return all.get(all.size() - 1);
  }

  long dataBytes() {
    long bytes = 0;
    for (DiskUsage each : software.diskUsage()) {
      bytes += each.bytes();
    }
    return bytes;
  }
}
