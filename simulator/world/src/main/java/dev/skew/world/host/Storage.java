package dev.skew.world.host;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.SimTime;
import dev.skew.world.node.DiskUsage;
import dev.skew.world.node.ServerSoftware;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The filesystems of a host, derived from the files of its server and of other processes. */
public final class Storage {

  /** The installed system. */
  private static final DiskUsage SYSTEM = new DiskUsage("/usr", 4L << 30, 80_000);

  /** An archive is at least this old, and younger than its host. */
  private static final long MIN_AGE_SECONDS = 2 * 86_400;

  private static final long AGE_RANGE_SECONDS = 25 * 86_400;

  /** A filesystem with less than one part in this many available is about to be full. */
  private static final long NEARLY_FULL_DIVISOR = 100;

  private final HostSpec spec;
  private final ServerSoftware software;
  private final EventQueue queue;
  private final String dataDirectory;
  private final List<Neighbor> neighbors;

  /** The files that nothing writes to: old ones, and those that an operator has placed. */
  private final List<HostFile> archives = new ArrayList<>(0);

  private final String usualFillerPath;
  private String fillerPath;
  private long filledNanos;
  private long archivedBytesWhenFilled;
  private boolean hasPlacedFiles;

  Storage(HostSetup setup, List<Neighbor> neighbors) {
    this.spec = setup.spec();
    this.software = setup.software();
    this.queue = setup.queue();
    this.dataDirectory = software.dataDirectory(setup.unit());
    this.usualFillerPath = dataDirectory + "/" + setup.inventory().filler();
    this.fillerPath = usualFillerPath;
    if (software.isStateful()) {
      setup.inventory().archives().forEach(each -> archives.add(oldFile(inDataDirectory(each))));
    }
    this.neighbors = neighbors;
  }

  /** Its size is random, and so stands in for a random age. */
  private static HostFile oldFile(DiskUsage usage) {
    long ageNanos = (MIN_AGE_SECONDS + usage.bytes() % AGE_RANGE_SECONDS) * SimTime.SECOND;
    return new HostFile(usage, HostFile.Kind.ARCHIVE, usage.path(), -ageNanos);
  }

  /** The root filesystem, then that of the data if it is separate. */
  public List<Filesystem> filesystems() {
    return filesystems(isFilled());
  }

  private boolean isFilled() {
    return software.isStateful() && software.disk().isFull();
  }

  private List<Filesystem> filesystems(boolean withFiller) {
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
    for (HostFile each : archives) {
      if (isSeparate && !isOnDataDisk(each.path())) {
        root = root.plus(each.usage().bytes(), each.usage().files());
      } else {
        data = data.plus(each.usage().bytes(), each.usage().files());
      }
    }
    if (withFiller) {
      data = data.plus(fillerBytes(data), 0);
    }
    return isSeparate ? List.of(root, data) : List.of(data);
  }

  /** The filler takes all available space. What root has added since uses the reserved blocks. */
  private long fillerBytes(Filesystem withoutFiller) {
    long added = hasPlacedFiles ? Math.max(0, archivedBytes() - archivedBytesWhenFilled) : 0;
    return withoutFiller.plus(-added, 0).availableBytes();
  }

  /** The size of the archives on the filesystem of the data. */
  private long archivedBytes() {
    return archives.stream()
        .filter(each -> spec.dataDiskBytes() == 0 || isOnDataDisk(each.path()))
        .mapToLong(each -> each.usage().bytes())
        .sum();
  }

  /** The filesystem that holds an absolute path. */
  public Filesystem filesystemOf(String path) {
    return isOnDataDisk(path) ? data() : root();
  }

  boolean isOnDataDisk(String path) {
    return spec.dataDiskBytes() > 0 && HostFile.isWithin(path, dataDirectory);
  }

  /** The files and directories that take space, with absolute paths. */
  public List<DiskUsage> files() {
    List<DiskUsage> files = new ArrayList<>(List.of(SYSTEM));
    for (DiskUsage each : software.diskUsage()) {
      files.add(inDataDirectory(each));
    }
    archives.forEach(each -> files.add(each.usage()));
    neighbors.forEach(each -> each.file().ifPresent(files::add));
    filler().ifPresent(files::add);
    return files;
  }

  /** The file at a path, unless it belongs to the server or the installed system. */
  public Optional<HostFile> find(String path) {
    if (path.equals(fillerPath) && isFilled()) {
      return filler().map(each -> new HostFile(each, HostFile.Kind.FILLER, path, filledNanos));
    }
    return neighbors.stream()
        .filter(each -> each.owns(path))
        .findFirst()
        .flatMap(each -> each.file(nowNanos()))
        .or(() -> archive(path));
  }

  /** The file at a path as the source of a copy, which can also be one of the server. */
  public Optional<HostFile> findOriginal(String path) {
    return find(path)
        .or(
            () ->
                software.diskUsage().stream()
                    .map(this::inDataDirectory)
                    .filter(each -> each.path().equals(path) && each.files() == 1)
                    .findFirst()
                    .map(each -> new HostFile(each, HostFile.Kind.DATA, path, nowNanos())));
  }

  /** The file with which {@code chaos node disk --fault full} has filled the data filesystem. */
  public Optional<DiskUsage> filler() {
    if (!isFilled()) {
      return Optional.empty();
    }
    List<Filesystem> all = filesystems(/* withFiller= */ false);
    return Optional.of(new DiskUsage(fillerPath, fillerBytes(all.get(all.size() - 1)), 1));
  }

  /** Notes that a fault is about to fill the disk, with a new file. */
  public void onFilling() {
    filledNanos = nowNanos();
    archivedBytesWhenFilled = archivedBytes();
    fillerPath = usualFillerPath;
    while (find(fillerPath).isPresent()) {
      fillerPath += ".1";
    }
  }

  void renameFiller(String path) {
    fillerPath = path;
  }

  /** Whether a path is a file that nothing needs or writes to, such as an old or a moved one. */
  public boolean isArchive(String path) {
    return archive(path).isPresent();
  }

  private Optional<HostFile> archive(String path) {
    return archives.stream().filter(each -> each.path().equals(path)).findFirst();
  }

  int archiveCount() {
    return archives.size();
  }

  /** Whether a file is older than any fault, and has no copy that holds as much. */
  boolean isOnlyCopyOfOldFile(String path) {
    HostFile file = archive(path).orElseThrow();
    return file.kind() == HostFile.Kind.ARCHIVE
        && archives.stream()
            .filter(each -> each.origin().equals(file.origin()) && !each.equals(file))
            .noneMatch(each -> each.usage().bytes() >= file.usage().bytes());
  }

  void clearArchive(String path, boolean isDeleted) {
    HostFile file = archive(path).orElseThrow();
    archives.remove(file);
    if (!isDeleted) {
      archives.add(file.with(new DiskUsage(path, 0, 1), nowNanos()));
    }
  }

  void discard(String path) {
    clearArchive(path, /* isDeleted= */ true);
  }

  void place(HostFile file) {
    archives.add(file);
    hasPlacedFiles = true;
  }

  /** Whether an operator has ever moved or copied a file. */
  boolean hasPlacedFiles() {
    return hasPlacedFiles;
  }

  /** A moved or copied file that keeps its filesystem nearly full, of bytes or of inodes. */
  public Optional<HostFile> placedFileThatFills() {
    if (!hasPlacedFiles) {
      return Optional.empty();
    }
    return archives.stream()
        .filter(each -> each.kind() != HostFile.Kind.ARCHIVE && fills(each))
        .findFirst();
  }

  private boolean fills(HostFile file) {
    Filesystem disk = filesystemOf(file.path());
    long fewBytes = disk.sizeBytes() / NEARLY_FULL_DIVISOR;
    long fewInodes = disk.inodes() / NEARLY_FULL_DIVISOR;
    return (disk.availableBytes() < fewBytes && file.usage().bytes() >= fewBytes)
        || (disk.freeInodes() < fewInodes && file.usage().files() >= fewInodes);
  }

  /** Replaces the process of a neighbor. The new one opens the usual path of its file. */
  void restart(Neighbor neighbor, int pid, boolean isAutomatic) {
    neighbor.leaveRenamedFile(nowNanos()).ifPresent(this::place);
    neighbor.restart(pid, isAutomatic);
    open(neighbor);
  }

  /** Gives a new process the file that an operator has put at its path. */
  void open(Neighbor neighbor) {
    archive(neighbor.path())
        .filter(file -> neighbor.owns(file.path()))
        .ifPresent(
            file -> {
              archives.remove(file);
              neighbor.adopt(file.usage());
            });
  }

  long nowNanos() {
    return queue.nowNanos();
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
