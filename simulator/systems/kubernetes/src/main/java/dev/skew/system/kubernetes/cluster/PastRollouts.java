package dev.skew.system.kubernetes.cluster;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.world.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The harmless rollouts that precede a course drill. Each deployment has had earlier revisions, and
 * some got their current one within the last hour.
 */
record PastRollouts(KubernetesCluster kubernetes, RandomSource random) {

  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

  /** A manifest, and when it was applied. */
  record Applied(long atNanos, Manifest manifest) {}

  /** The revisions of all deployments after their creation, in time order. */
  List<Applied> of(List<Manifest> deployments, long createdNanos) {
    List<Applied> all = new ArrayList<>();
    int certain = random.nextInt(Math.max(1, deployments.size()));
    for (int i = 0; i < deployments.size(); i++) {
      Manifest current = deployments.get(i);
      long atNanos =
          random.nextBoolean(0.2) || i == certain
              ? -(3 * SimTime.MINUTE + random.nextLong(40 * SimTime.MINUTE))
              : -(DAY_NANOS + random.nextLong(5 * DAY_NANOS));
      all.add(new Applied(atNanos / SimTime.SECOND * SimTime.SECOND, current));
      int earlier = 1 + random.nextInt(3);
      for (int back = 1; back <= earlier; back++) {
        atNanos =
            back == earlier ? createdNanos : atNanos - DAY_NANOS - random.nextLong(5 * DAY_NANOS);
        // Only the replica sets of the earlier revisions remain, so they need no pods.
        all.add(new Applied(atNanos, Edits.scale(earlier(current, back, atNanos), 0)));
      }
    }
    all.sort(Comparator.comparingLong(Applied::atNanos));
    return all;
  }

  /** An older release that works as well; a restart if the tag is no version or is taken. */
  private Manifest earlier(Manifest current, int back, long atNanos) {
    Container main = ((Scalable) current.preview()).template().spec().containers().get(0);
    Optional<String> tag =
        olderTag(main.tag(), back).filter(each -> !kubernetes.registry().has(main.program(), each));
    if (tag.isEmpty()) {
      return Edits.restart(current, kubernetes.store().secondsAt(atNanos));
    }
    kubernetes
        .registry()
        .publish(main.program(), tag.get(), kubernetes.settings().imageOf(main.program()));
    return Edits.container(current, main.name(), Trees.map("image", main.imageWithTag(tag.get())));
  }

  private static Optional<String> olderTag(String tag, int back) {
    if (!tag.matches(Version.PATTERN)) {
      return Optional.empty();
    }
    Version now = Version.parse(tag);
    int patch = now.patch() - back;
    if (patch < 0 && now.minor() == 0 && now.major() == 0) {
      return Optional.empty();
    }
    return Optional.of(olderVersion(patch, now).toString().substring(tag.startsWith("v") ? 0 : 1));
  }

  private static Version olderVersion(int patch, Version now) {
    if (patch >= 0) {
      return new Version(now.major(), now.minor(), patch);
    }
    return now.minor() > 0
        ? new Version(now.major(), now.minor() - 1, 4 + patch)
        : new Version(now.major() - 1, 9, 4 + patch);
  }
}
