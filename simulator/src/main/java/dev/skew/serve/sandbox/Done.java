package dev.skew.serve.sandbox;

import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;

/**
 * A command that was carried out or refused by the world.
 *
 * @param number of the command in its sandbox, counted from 0
 * @param atNanos the virtual instant at which it was given
 * @param outcome what came of it at that instant
 */
public record Done(int number, long atNanos, String line, List<FaultEvent> outcome) {}
