package dev.skew.rehearse.monitor;

import dev.skew.world.version.Version;
import java.util.Collections;
import java.util.List;

/** The controller of a deployment or a stateful set. Each version of its pods is a revision. */
final class KubeController {

  private final String name;
  private final List<KubePod> pods;
  private final Version[] versions;
  private Version current;
  private Version update;

  KubeController(String name, List<KubePod> pods) {
    this.name = name;
    this.pods = List.copyOf(pods);
    List<Version> initial = pods.stream().map(KubePod::version).toList();
    this.versions = initial.toArray(Version[]::new);
    this.current = Collections.min(initial);
    this.update = Collections.max(initial);
  }

  /** The name of a revision, which is also that of a deployment's replica set. */
  static String revision(String workload, Version version) {
    return workload + "-" + Integer.toHexString((workload + version).hashCode());
  }

  /** The version that a pod last changed to is the one that is being rolled out. */
  void sync() {
    boolean isRolledOut = true;
    for (int i = 0; i < versions.length; i++) {
      if (!versions[i].equals(pods.get(i).version())) {
        versions[i] = pods.get(i).version();
        update = versions[i];
      }
    }
    for (KubePod pod : pods) {
      isRolledOut &= !pod.exists() || pod.version().equals(update);
    }
    if (isRolledOut) {
      current = update;
    }
  }

  KubeWorkload status() {
    List<KubePod> present = pods.stream().filter(KubePod::exists).toList();
    return new KubeWorkload(
        name,
        pods.get(0).isOfDeployment(),
        present.size(),
        (int) present.stream().filter(KubePod::isReady).count(),
        count(present, current),
        count(present, update),
        revision(name, current),
        revision(name, update));
  }

  private static int count(List<KubePod> pods, Version version) {
    return (int) pods.stream().filter(pod -> pod.version().equals(version)).count();
  }
}
