package dev.skew.world.host;

import dev.skew.world.node.DiskUsage;
import java.util.Optional;

/**
 * Moves and copies the {@linkplain HostFile files} of a host as root does on Linux. A move within a
 * filesystem is a rename. Any other is a copy followed by a deletion.
 */
public record FileMoves(OperatingSystem host) {

  /** The number of moved and copied files that a host can have. */
  public static final int MAX_FILES = 100;

  /** Whether a file can take a path. It can replace only one that nothing writes to. */
  public boolean mayWrite(HostFile source, String target) {
    return !HostFile.isWithin(target, source.path())
        && storage().files().stream()
            .map(DiskUsage::path)
            .noneMatch(each -> isInTheWay(each, target));
  }

  private boolean isInTheWay(String path, String target) {
    if (path.equals(target)) {
      return !storage().isArchive(path);
    }
    return HostFile.isWithin(path, target)
        || (HostFile.isWithin(target, path) && storage().find(path).isPresent());
  }

  public boolean hasRoomForName(String target) {
    return storage().isArchive(target) || storage().archiveCount() < MAX_FILES;
  }

  /**
   * Moves a file. If the target has no room, it keeps what fits, and the source remains.
   *
   * @param endFill ends the fault that has filled the disk, if its file leaves that disk
   * @return whether the file has moved
   */
  public boolean move(HostFile source, String target, Runnable endFill) {
    if (storage().isOnDataDisk(source.path()) == storage().isOnDataDisk(target)) {
      vacate(target);
      rename(source, target);
      return true;
    }
    if (!copy(source, target, /* keepsTime= */ true)) {
      return false;
    }
    if (storage().isArchive(source.path())) {
      storage().discard(source.path());
    } else {
      writerOf(source).ifPresentOrElse(host::deleteFile, endFill);
    }
    host.enforceLimits();
    return true;
  }

  /** Copies as much of a file as fits, and returns whether that was all of it. */
  public boolean copy(HostFile source, String target, boolean keepsTime) {
    vacate(target);
    Filesystem room = storage().filesystemOf(target);
    DiskUsage whole = source.at(target).usage();
    DiskUsage written =
        new DiskUsage(
            target,
            Math.min(whole.bytes(), room.freeBytes()),
            Math.min(whole.files(), room.freeInodes()));
    boolean isWhole = written.equals(whole);
    if (room.freeInodes() > 0) {
      long nanos = keepsTime && isWhole ? source.writtenNanos() : storage().nowNanos();
      storage().place(source.with(written, nanos));
    }
    host.enforceLimits();
    return isWhole;
  }

  private void vacate(String target) {
    if (storage().isArchive(target)) {
      host.clearArchive(target, /* isDeleted= */ true);
    }
  }

  private void rename(HostFile source, String target) {
    if (storage().isArchive(source.path())) {
      storage().discard(source.path());
      storage().place(source.at(target));
    } else {
      writerOf(source)
          .ifPresentOrElse(each -> each.renameFile(target), () -> storage().renameFiller(target));
    }
  }

  private Optional<Neighbor> writerOf(HostFile file) {
    return host.neighbors().stream().filter(each -> each.owns(file.path())).findFirst();
  }

  private Storage storage() {
    return host.storage();
  }
}
