package dev.skew.clustertest;

/**
 * What a test does to a cluster and asserts about it. It runs once for each seed, possibly on
 * several threads at once, and a second time for a seed that fails.
 */
@FunctionalInterface
public interface ClusterScript {

  /** Called after 15 seconds, or once the cluster has formed. Whatever it throws fails the test. */
  void run(RunningCluster cluster) throws Exception;
}
