package dev.skew.rehearse.placement;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.application.Processor;

/**
 * The place of one instance of a program.
 *
 * @param node its address and role, with the region of its machine
 * @param tag names the release of the program
 * @param isEstablished whether it has been running since before the start of the run
 */
public record Seat(
    String program, Topology.Node node, String tag, Processor cpu, boolean isEstablished) {}
