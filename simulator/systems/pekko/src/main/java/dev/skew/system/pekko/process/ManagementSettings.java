package dev.skew.system.pekko.process;

/**
 * What a node's configuration says about the routes of Pekko Management.
 *
 * @param isReadOnly whether the routes refuse to change the cluster
 * @param hasOwnHealthChecks whether it adds or changes a health check, which Skew does not run
 */
public record ManagementSettings(boolean isReadOnly, boolean hasOwnHealthChecks) {}
