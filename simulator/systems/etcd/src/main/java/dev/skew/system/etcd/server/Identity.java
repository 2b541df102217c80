package dev.skew.system.etcd.server;

/**
 * Identifies the cluster and member to which a data directory belongs.
 *
 * @param cluster represents the cluster ID; 0 is the cluster that a scenario starts with
 * @param lineage how often the cluster had been rebuilt from one copy of its data
 * @param generation how often a member of this name had been removed; part of the member ID
 */
public record Identity(int cluster, int lineage, int generation) {

  static final Identity INITIAL = new Identity(0, 0, 0);
}
