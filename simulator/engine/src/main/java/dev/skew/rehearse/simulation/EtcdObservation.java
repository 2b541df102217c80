package dev.skew.rehearse.simulation;

import dev.skew.world.check.ConsensusView;

/** The type that {@link Cluster#consensus} returns in the Java API. */
public interface EtcdObservation extends ConsensusView {}
