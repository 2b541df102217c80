/**
 * Software versions and their rollout, as plain values without nodes or clocks.
 *
 * <p>{@link dev.skew.world.version.Version} identifies a release, {@link
 * dev.skew.world.version.Releases} describes how releases differ, {@link
 * dev.skew.world.version.DeployPlan} orders the restarts of a deploy, and {@link
 * dev.skew.world.version.Rollout} tracks a rollout by beacons.
 *
 * <p>Imports kernel and topology.
 */
@NullMarked
package dev.skew.world.version;

import org.jspecify.annotations.NullMarked;
