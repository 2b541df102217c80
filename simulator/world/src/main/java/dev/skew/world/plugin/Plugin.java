package dev.skew.world.plugin;

/**
 * A system that {@link java.util.ServiceLoader} finds. Each layer declares a subinterface for what
 * it needs from a system, and gets the implementations from {@link Plugins}.
 */
public interface Plugin {

  /** A unique name in kebab-case. For a system with servers, also their role and scrape job. */
  String name();

  /** The position among plugins; equal positions are ordered by name. */
  default int order() {
    return Integer.MAX_VALUE;
  }
}
