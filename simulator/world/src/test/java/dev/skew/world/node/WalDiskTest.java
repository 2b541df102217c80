package dev.skew.world.node;

import static dev.skew.world.node.TestDisk.FSYNC_NANOS;
import static dev.skew.world.node.TestDisk.SYNC_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The effects of write(2), fsync(2), a kill and a power loss on a write-ahead log on Linux. */
class WalDiskTest {

  private final EventQueue queue = new EventQueue();
  private final List<String> durable = new ArrayList<>();
  private final List<String> completions = new ArrayList<>();
  private final WalDisk<String> disk = TestDisk.on(queue, durable::add);

  @Test
  void writeIsDurableAndCompletesAfterItsSync() {
    boolean accepted = write("a");

    runFor(SYNC_NANOS - 1);
    List<String> early = List.copyOf(durable);
    runFor(1);

    assertThat(accepted).isTrue();
    assertThat(early).isEmpty();
    assertThat(durable).containsExactly("a");
    assertThat(completions).containsExactly("a@" + SYNC_NANOS);
  }

  @Test
  void syncCoversOnlyEarlierAppends() {
    disk.append("a", 1);
    disk.append("b", 1);
    disk.sync(this::onComplete, "ab");
    disk.append("c", 1);

    runFor(SYNC_NANOS);

    assertThat(durable).containsExactly("a", "b");
  }

  @Test
  void deviceServesRequestsSequentially() {
    write("a");
    write("b");

    runFor(3 * SYNC_NANOS);

    assertThat(completions).containsExactly("a@" + SYNC_NANOS, "b@" + 2 * SYNC_NANOS);
    assertThat(LongStream.of(disk.syncs().counts()).sum()).isEqualTo(2);
    assertThat(disk.syncs().sum()).isCloseTo(3e-9 * SYNC_NANOS, within(1e-9));
  }

  @Test
  void logsOnOneDeviceWaitForEachOther() {
    DiskDevice shared = new DiskDevice();
    WalDisk<String> one = TestDisk.on(queue, durable::add, Long.MAX_VALUE, shared);
    WalDisk<String> other = TestDisk.on(queue, durable::add, Long.MAX_VALUE, shared);

    one.write("one", 1, this::onComplete, "one");
    other.write("other", 1, this::onComplete, "other");
    runFor(3 * SYNC_NANOS);

    assertThat(completions).containsExactly("one@" + SYNC_NANOS, "other@" + 2 * SYNC_NANOS);
  }

  @Test
  void powerLossDropsUnsyncedRecords() {
    write("a");
    runFor(SYNC_NANOS);
    write("b");
    disk.append("c", 1);
    runFor(SYNC_NANOS / 2);

    int lost = disk.powerLost();
    runFor(SimTime.MINUTE);

    assertThat(lost).isEqualTo(2);
    assertThat(durable).containsExactly("a");
    assertThat(completions).hasSize(1);
  }

  @Test
  void appendedRecordsSurviveAKill() {
    write("a");
    disk.append("b", 1);

    disk.processEnded();
    runFor(SimTime.MINUTE);

    assertThat(durable).containsExactly("a", "b");
    assertThat(completions).isEmpty();
  }

  /** vm.dirty_expire_centisecs of Linux is 3000. */
  @Test
  void kernelWritesBackRecordsAfterThirtySeconds() {
    disk.append("old", 1);
    runFor(SimTime.SECOND);
    disk.append("young", 1);
    runFor(29 * SimTime.SECOND);

    int lost = disk.powerLost();

    assertThat(lost).isEqualTo(1);
    assertThat(durable).containsExactly("old");
  }

  @Test
  void stalledDiskCompletesNothingAndResumesInOrder() {
    write("a");
    write("b");
    disk.stall(true);
    runFor(SimTime.MINUTE);
    List<String> whileStalled = List.copyOf(completions);

    disk.stall(false);
    runFor(0);

    assertThat(whileStalled).isEmpty();
    assertThat(completions).containsExactly("a@" + SimTime.MINUTE, "b@" + SimTime.MINUTE);
    assertThat(durable).containsExactly("a", "b");
  }

  @Test
  void aStalledDiskWritesNothingBack() {
    disk.append("a", 1);
    disk.stall(true);
    runFor(SimTime.MINUTE);

    int lost = disk.powerLost();

    assertThat(lost).isEqualTo(1);
    assertThat(durable).isEmpty();
  }

  @Test
  void recordsWrittenBackBeforeAStallAreDurable() {
    disk.append("a", 1);
    runFor(31 * SimTime.SECOND);
    disk.stall(true);

    int lost = disk.powerLost();

    assertThat(lost).isZero();
    assertThat(durable).containsExactly("a");
  }

  @Test
  void stalledWritesAreLostOnPowerLoss() {
    write("a");
    disk.stall(true);
    runFor(SimTime.SECOND);

    disk.powerLost();
    disk.stall(false);
    runFor(SimTime.MINUTE);

    assertThat(completions).isEmpty();
    assertThat(durable).isEmpty();
  }

  @Test
  void slowSyncsAddTheirLatency() {
    disk.slowSyncs(FSYNC_NANOS);

    write("a");
    runFor(SimTime.SECOND);

    assertThat(completions).containsExactly("a@" + (SYNC_NANOS + FSYNC_NANOS));
  }

  /** ENOSPC. */
  @Test
  void fullDiskRejectsWritesImmediately() {
    disk.fill(true);
    boolean whileFull = write("a");
    disk.fill(false);
    boolean afterwards = write("b");
    runFor(SimTime.SECOND);

    assertThat(whileFull).isFalse();
    assertThat(afterwards).isTrue();
    assertThat(durable).containsExactly("b");
  }

  @Test
  void aDiskIsFullAtItsCapacity() {
    WalDisk<String> small = TestDisk.on(queue, durable::add, 10, new DiskDevice());

    boolean fits = small.append("a", 10);
    boolean tooMuch = small.append("b", 1);

    assertThat(fits).isTrue();
    assertThat(tooMuch).isFalse();
    assertThat(small.writtenBytes()).isEqualTo(10);
  }

  private boolean write(String record) {
    return disk.write(record, 1, this::onComplete, record);
  }

  private void onComplete(@Nullable Object token) {
    completions.add(token + "@" + queue.nowNanos());
  }

  private void runFor(long nanos) {
    TestDisk.runUntil(queue, queue.nowNanos() + nanos);
  }
}
