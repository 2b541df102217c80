package dev.skew.rehearse.init;

import dev.skew.kernel.text.BundledText;
import dev.skew.world.plugin.Plugin;
import java.util.Optional;

/** What a system contributes to {@code skew init --from}. */
public interface InitSupport extends Plugin {

  /**
   * The images, addresses and metrics that identify the system, in the syntax that the {@code
   * products.txt} of this package describes. The default is that file beside the system's class.
   */
  default String products() {
    return getClass().getResource(Products.FILE) == null
        ? ""
        : BundledText.read(getClass(), Products.FILE);
  }

  /** A new reader, if the system runs workloads that files describe. */
  default Optional<Platform> platform() {
    return Optional.empty();
  }

  /** The command that fails all requests of a service, if the system runs services. */
  default Optional<String> failure(String service) {
    return Optional.empty();
  }

  /** Whether its servers could read this environment variable, which a draft must then not set. */
  default boolean readsVariable(String name) {
    return false;
  }
}
