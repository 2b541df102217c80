/**
 * Tests a Pekko application on a simulated cluster, from any test framework. A test describes a
 * {@link dev.skew.clustertest.PekkoCluster}, controls its {@link
 * dev.skew.clustertest.RunningCluster} in a {@link dev.skew.clustertest.ClusterScript}, and fails
 * with a {@link dev.skew.clustertest.SimulationFailure}.
 */
@NullMarked
package dev.skew.clustertest;

import org.jspecify.annotations.NullMarked;
