/**
 * Compares the simulated etcd with recordings of a real one: derives a scenario from each recorded
 * experiment, runs it over many seeds and compares the distributions.
 *
 * <p>{@link dev.skew.system.etcd.fidelity.FidelityStudy} runs each {@link
 * dev.skew.system.etcd.fidelity.Experiment} of a {@link dev.skew.system.etcd.fidelity.RecordingSet}
 * with {@link dev.skew.system.etcd.fidelity.SimulatedExperiments}, and returns a {@link
 * dev.skew.system.etcd.fidelity.FidelityReport}. Depends on {@code world} and {@code rehearse}, but
 * not on {@code serve}.
 */
@NullMarked
package dev.skew.system.etcd.fidelity;

import org.jspecify.annotations.NullMarked;
