package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.Reason;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.fault.KubeFaults.Fill;
import dev.skew.system.kubernetes.node.Volume;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.spi.ActiveFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Data that piles up in a volume. The fault ends when the claim is expanded or deleted. */
final class VolumeFilling {
  private final ActiveFault<Fill> active;
  private final Fill fault;
  private final Claim claim;
  private final Volume volume;
  private final long capacityBytes;
  private final long total;
  private long seconds;
  private long written;

  private VolumeFilling(ActiveFault<Fill> active, Claim claim) {
    this.active = active;
    this.fault = active.fault();
    this.claim = claim;
    this.volume = active.get(KubernetesCluster.class).volumes().of(claim);
    this.capacityBytes = volume.capacityBytes();
    this.total =
        (long) Math.ceil(fault.to() * (fault.inodes() ? volume.inodes() : capacityBytes)) - used();
  }

  /** The first claim of the first pod that has one. */
  private static Optional<Claim> claimOf(ActiveFault<Fill> active) {
    KubernetesCluster kubernetes = active.get(KubernetesCluster.class);
    ObjectKey key = active.fault().key(kubernetes.settings());
    return kubernetes.store().find(Scalable.class, key).stream()
        .flatMap(workload -> workload.pods().stream())
        .sorted(Comparator.comparing(Pod::name))
        .flatMap(pod -> pod.spec().claims().stream())
        .flatMap(
            name ->
                kubernetes.store().find(Claim.class, key.sibling(ObjectKind.CLAIM, name)).stream())
        .findFirst();
  }

  static Optional<Reason> refusal(ActiveFault<Fill> active) {
    Claim claim = claimOf(active).orElse(null);
    if (claim == null) {
      return Optional.of(KubeRefusal.KUBE_NO_VOLUME.with(active.fault().object()));
    }
    return new VolumeFilling(active, claim).total > 0
        ? Optional.empty()
        : Optional.of(
            KubeRefusal.KUBE_VOLUME_FULL.with(claim, Quantities.share(active.fault().to())));
  }

  static void start(ActiveFault<Fill> active) {
    VolumeFilling filling = new VolumeFilling(active, claimOf(active).orElseThrow());
    Ticker.start(active, Duration.ofSeconds(1), filling::onSecond, filling::cleanUp);
  }

  private void onSecond() {
    long duration = fault.over().toSeconds();
    if (isRepaired()) {
      active.end();
    } else if (seconds < duration) {
      long before = used();
      long done = Math.round((double) total * seconds / duration);
      seconds++;
      add(Math.round((double) total * seconds / duration) - done);
      written += used() - before;
    }
  }

  private boolean isRepaired() {
    return !claim.exists() || volume.capacityBytes() > capacityBytes;
  }

  private void cleanUp() {
    if (!isRepaired()) {
      add(-written);
    }
  }

  private long used() {
    return fault.inodes() ? volume.usedInodes() : volume.usedBytes();
  }

  private void add(long amount) {
    volume.add(fault.inodes() ? 0 : amount, fault.inodes() ? (double) amount : 0);
  }
}
