package dev.skew.world.application;

import dev.skew.kernel.Seed;
import dev.skew.world.sampling.Sampling;
import java.util.OptionalLong;

/**
 * What an instance of a service gets from the place where it runs.
 *
 * @param machineBytes the memory by which its runtime sizes the heap; empty for no default limit
 */
public record Surroundings(
    Directory directory,
    Processor cpu,
    Tracing tracing,
    Sampling sampling,
    OptionalLong machineBytes) {

  /** A machine of its own, among services that all have theirs. */
  public static final Surroundings ALONE = new Surroundings(Directory.NONE, Processor.UNLIMITED);

  /** Creates surroundings without tracing or sampling. */
  public Surroundings(Directory directory, Processor cpu) {
    this(directory, cpu, new Tracing(new Seed(0)), Sampling.NONE, OptionalLong.empty());
  }
}
