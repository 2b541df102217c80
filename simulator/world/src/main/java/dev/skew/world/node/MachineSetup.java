package dev.skew.world.node;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Trace;
import dev.skew.kernel.pekko.VirtualActorSystem;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.sampling.Sampling;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;

/**
 * The dependencies of a machine.
 *
 * @param random draws boot and service times
 * @param handle exposes the machine's state
 * @param observer called after every step of the process
 */
public record MachineSetup(
    NodeId id,
    Region region,
    VirtualActorSystem actors,
    EventQueue queue,
    Trace trace,
    VirtualNetwork network,
    NodeClock clock,
    ServiceProfile service,
    ServerSoftware software,
    RandomSource random,
    NodeHandle handle,
    StepObserver observer,
    Sampling sampling) {}
