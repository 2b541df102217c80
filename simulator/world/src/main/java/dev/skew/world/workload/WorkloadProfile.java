package dev.skew.world.workload;

/**
 * The behavior of one client process.
 *
 * @param name its name in the scenario
 * @param arrival when operations start
 * @param keySpace the keys that they use
 * @param mix the operation types
 * @param context the context that a session sends with each request, for read-your-writes
 * @param targetPolicy how nodes are chosen
 * @param requests timeout, retries and sizes
 */
public record WorkloadProfile(
    String name,
    Arrival arrival,
    KeySpace keySpace,
    OperationMix mix,
    SessionContext context,
    TargetPolicy targetPolicy,
    RequestPolicy requests) {

  public WorkloadProfile {
    if (name.isBlank()) {
      throw new IllegalArgumentException("workload name must not be blank");
    }
    if (mix.transactions() > 0 && keySpace.count() < 2) {
      throw new IllegalArgumentException(
          "transactions over two keys need at least two keys, workload " + name + " has one");
    }
  }
}
