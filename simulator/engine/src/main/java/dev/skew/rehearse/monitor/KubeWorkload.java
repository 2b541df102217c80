package dev.skew.rehearse.monitor;

/**
 * The status of a deployment or a stateful set.
 *
 * @param current the number of pods of the revision that all of them last shared
 * @param updated the number of pods of the revision that is being rolled out
 */
public record KubeWorkload(
    String name,
    boolean isDeployment,
    int replicas,
    int ready,
    int current,
    int updated,
    String currentRevision,
    String updateRevision) {

  /** The condition Available of a deployment, with the default {@code maxUnavailable} of 25%. */
  public boolean isAvailable() {
    return ready >= replicas - replicas / 4;
  }
}
