package dev.skew.world.replica;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A server's binary log: files of transactions, the oldest of which are deleted (manual 5.4.4).
 *
 * <p>Files expire by age on rotation, unless a connected replica still has to read them.
 * Disconnected replicas are not considered.
 *
 * <p>To save memory, transactions that every server has executed can be evicted. They still count
 * as part of their files.
 */
final class BinaryLog {

  /** The magic number, the format description and the previous GTIDs. */
  private static final int HEADER_BYTES = 197;

  private static final int OFFSET_BITS = 36;

  /** One file; the last one is written to. */
  private static final class File {

    final int number;
    final long firstIndex;

    /** The bytes appended so far, which determine when the log rotates. */
    long bytes;

    /** The size on disk: the header and what is committed. */
    long size = HEADER_BYTES;

    long writtenWallNanos;

    /** All transactions before this file; set when the last of them leaves memory. */
    GtidSet previous = GtidSet.EMPTY;

    File(int number, long firstIndex) {
      this.number = number;
      this.firstIndex = firstIndex;
    }
  }

  private final ReplicaSettings.Log settings;
  private final List<LoggedTransaction> transactions = new ArrayList<>();
  private final List<File> files = new ArrayList<>();

  /** The file and end offset of each committed transaction in memory, packed to save heap. */
  private long[] ends = new long[16];

  /** The index in {@link #files} of the file for the next commit. */
  private int current;

  private long committedIndex;
  private long totalBytes = HEADER_BYTES;
  private long firstIndex = 1;
  private GtidSet purged = GtidSet.EMPTY;
  private GtidSet evicted = GtidSet.EMPTY;

  BinaryLog(ReplicaSettings.Log settings) {
    this.settings = settings;
    files.add(new File(1, 1));
  }

  long lastIndex() {
    return firstIndex + transactions.size() - 1;
  }

  /** Whether the log holds no transaction up to an index. */
  boolean isEmptyUpTo(long index) {
    return index < firstIndex;
  }

  LoggedTransaction at(long index) {
    return transactions.get((int) (index - firstIndex));
  }

  /** The transactions that were deleted from the log ({@code gtid_purged}). */
  GtidSet purged() {
    return purged;
  }

  /**
   * Appends a transaction.
   *
   * @return its index
   */
  long append(LoggedTransaction transaction, long wallNanos) {
    transactions.add(transaction);
    File file = lastFile();
    file.bytes += transaction.bytes();
    file.writtenWallNanos = wallNanos;
    if (file.bytes >= settings.fileBytes()) {
      rotate(wallNanos);
    }
    return lastIndex();
  }

  /** Begins a new file. It appears on disk once all earlier transactions are committed. */
  void rotate(long wallNanos) {
    lastFile().writtenWallNanos = wallNanos;
    File next = new File(lastFile().number + 1, lastIndex() + 1);
    next.previous = evicted;
    files.add(next);
    advance();
  }

  /** Gives the next transaction its position. */
  void commit(long index) {
    check(index == committedIndex + 1, "transaction %d is synced after %d", index, committedIndex);
    File file = files.get(current);
    file.size += at(index).bytes();
    totalBytes += at(index).bytes();
    int slot = (int) (index - firstIndex);
    if (slot == ends.length) {
      ends = Arrays.copyOf(ends, slot + slot / 2);
    }
    ends[slot] = (long) file.number << OFFSET_BITS | file.size;
    committedIndex = index;
    advance();
  }

  private void advance() {
    while (current + 1 < files.size() && files.get(current + 1).firstIndex <= committedIndex + 1) {
      current++;
      totalBytes += HEADER_BYTES;
    }
  }

  /** Where a committed transaction ends. */
  LogPosition endOf(long index) {
    long packed = ends[(int) (index - firstIndex)];
    return new LogPosition((int) (packed >>> OFFSET_BITS), packed & ((1L << OFFSET_BITS) - 1));
  }

  /** The start position of a transaction, or the end of the log if it is not committed. */
  LogPosition startOf(long index) {
    if (index > committedIndex) {
      return end();
    }
    LogPosition end = endOf(index);
    return new LogPosition(end.file(), end.offset() - at(index).bytes());
  }

  /** The error for reading from a position, if any. An unknown position means the first file. */
  Optional<SqlError> checkPosition(LogPosition from) {
    if (from.file() == 0) {
      return Optional.empty();
    }
    int slot = from.file() - files.get(0).number;
    if (slot < 0 || slot > current) {
      return Optional.of(SqlError.fileGone());
    }
    if (from.offset() > files.get(slot).size) {
      return Optional.of(SqlError.positionAfterEnd());
    }
    LogPosition next = startOf(indexAt(from));
    return next.file() == from.file() && next.offset() < from.offset()
        ? Optional.of(SqlError.positionInsideEvent(from))
        : Optional.empty();
  }

  /** The first transaction in memory that ends after a position. */
  long indexAt(LogPosition from) {
    long packed = (long) from.file() << OFFSET_BITS | from.offset();
    int slot = Arrays.binarySearch(ends, 0, (int) (committedIndex + 1 - firstIndex), packed);
    return firstIndex + (slot < 0 ? -slot - 1 : slot + 1);
  }

  LogPosition end() {
    return new LogPosition(files.get(current).number, files.get(current).size);
  }

  List<LogPosition> fileEnds() {
    return files.subList(0, fileCount()).stream()
        .map(file -> new LogPosition(file.number, file.size))
        .toList();
  }

  int fileCount() {
    return current + 1;
  }

  /** The size of all files on disk. */
  long bytes() {
    return totalBytes;
  }

  /** The index of the oldest transaction that a set lacks, or one past the end if there is none. */
  long firstMissing(GtidSet known) {
    long index = firstIndex;
    while (index <= lastIndex() && known.contains(at(index).gtid())) {
      index++;
    }
    return index;
  }

  /**
   * Deletes the oldest files, but never the current one.
   *
   * @param beforeFile only files with a lower number
   * @param beforeWallNanos only files that were last written before this time
   * @param neededIndex the oldest index that a reader still needs
   * @return whether any file was deleted
   */
  boolean purge(int beforeFile, long beforeWallNanos, long neededIndex) {
    int count = 0;
    while (count < current) {
      File file = files.get(count);
      File next = files.get(count + 1);
      if (file.number >= beforeFile
          || file.writtenWallNanos >= beforeWallNanos
          || next.firstIndex > neededIndex) {
        break;
      }
      if (next.firstIndex > file.firstIndex) {
        evictBefore(next.firstIndex);
        purged = next.previous;
      }
      totalBytes -= file.size;
      count++;
    }
    if (count > 0) {
      files.subList(0, count).clear();
      current -= count;
      check(totalBytes >= files.get(0).size, "a purge left %d bytes of log", totalBytes);
    }
    return count > 0;
  }

  /** The transactions that cannot be read any more: those purged and those evicted. */
  GtidSet evicted() {
    return evicted;
  }

  /** Evicts the oldest transactions while they are in a set and before an index. */
  void evict(GtidSet replicated, long beforeIndex) {
    long next = firstIndex;
    while (next < beforeIndex && replicated.contains(at(next).gtid())) {
      next++;
    }
    evictBefore(next);
  }

  private void evictBefore(long next) {
    if (next <= firstIndex) {
      return;
    }
    check(next <= committedIndex + 1, "transaction %d is evicted before its sync", next - 1);
    long index = firstIndex;
    for (File file : files) {
      if (file.firstIndex > next) {
        break;
      }
      if (file.firstIndex > index) {
        markEvicted(index, file.firstIndex);
        file.previous = evicted;
        index = file.firstIndex;
      }
    }
    markEvicted(index, next);
    int count = (int) (next - firstIndex);
    transactions.subList(0, count).clear();
    System.arraycopy(ends, count, ends, 0, (int) (committedIndex + 1 - next));
    firstIndex = next;
  }

  private void markEvicted(long from, long to) {
    for (long index = from; index < to; index++) {
      evicted = evicted.with(at(index).gtid());
    }
  }

  /** Drops the unsynced tail after a crash. */
  void truncate(long survivingIndex) {
    check(
        survivingIndex >= committedIndex,
        "the log is synced to %d but truncated to %d",
        committedIndex,
        survivingIndex);
    while (lastIndex() > survivingIndex) {
      transactions.remove(transactions.size() - 1);
    }
    while (files.size() > 1 && lastFile().firstIndex > survivingIndex + 1) {
      files.remove(files.size() - 1);
    }
  }

  /** Resets the log after a clone: {@code RESET MASTER} and {@code gtid_purged}. */
  void reset(GtidSet executed) {
    firstIndex = lastIndex() + 1;
    transactions.clear();
    files.clear();
    files.add(new File(1, firstIndex));
    current = 0;
    committedIndex = firstIndex - 1;
    totalBytes = HEADER_BYTES;
    purged = executed;
    evicted = executed;
  }

  private File lastFile() {
    return files.get(files.size() - 1);
  }

  /** The number of transactions in memory. */
  int size() {
    return transactions.size();
  }

  /** Estimated heap of the positions and files. */
  long indexBytes() {
    return ends.length * 8L + files.size() * 60L;
  }
}
