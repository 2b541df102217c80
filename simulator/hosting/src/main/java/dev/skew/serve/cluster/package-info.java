/**
 * Server clustering: membership, sandbox placement and failover.
 *
 * <p>{@link dev.skew.serve.cluster.ClusterSettings} configures a member, and {@link
 * dev.skew.serve.cluster.ShardedSandboxes} distributes the sandboxes. This package does not handle
 * HTTP.
 */
@NullMarked
package dev.skew.serve.cluster;

import org.jspecify.annotations.NullMarked;
