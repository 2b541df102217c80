package dev.skew.rehearse.monitor;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The controller of a deployment or a stateful set. Each template of its pods is a revision. */
final class KubeController {

  private final String name;
  private final List<KubePod> pods;
  private final String[] revisions;
  private String current;
  private String update;

  KubeController(String name, List<KubePod> pods) {
    this.name = name;
    this.pods = List.copyOf(pods);
    this.revisions = pods.stream().map(KubePod::revision).toArray(String[]::new);
    this.current = Collections.min(pods, Comparator.comparing(KubePod::version)).revision();
    this.update = Collections.max(pods, Comparator.comparing(KubePod::version)).revision();
  }

  /** The revision that a pod last changed to is the one that is being rolled out. */
  void sync() {
    for (int i = 0; i < revisions.length; i++) {
      String revision = pods.get(i).revision();
      if (!revisions[i].equals(revision)) {
        revisions[i] = revision;
        update = revision;
      }
    }
    if (pods.stream().allMatch(pod -> !pod.exists() || pod.revision().equals(update))) {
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
        current,
        update);
  }

  private static int count(List<KubePod> pods, String revision) {
    return (int) pods.stream().filter(pod -> pod.revision().equals(revision)).count();
  }
}
