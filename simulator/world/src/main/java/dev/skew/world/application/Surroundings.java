package dev.skew.world.application;

/** What an instance of a service gets from the place where it runs. */
public record Surroundings(Directory directory, Processor cpu) {
  /** A machine of its own, among services that all have theirs. */
  public static final Surroundings ALONE = new Surroundings(Directory.NONE, Processor.UNLIMITED);
}
