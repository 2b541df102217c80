package dev.skew.system.etcd.fidelity;

/**
 * A recorded behavior of real clusters, and whether the simulation reproduced it.
 *
 * @param number its number in the description of the recordings
 * @param evidence the measurements that support the result
 */
public record BehaviorResult(int number, String description, boolean reproduced, String evidence) {}
