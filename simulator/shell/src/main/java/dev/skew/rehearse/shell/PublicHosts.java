package dev.skew.rehearse.shell;

import dev.skew.world.application.NameResolution;
import java.util.Optional;

/** A system with names in the public DNS, whose addresses and certificates tools can check. */
public interface PublicHosts {

  /**
   * What a client finds behind a name.
   *
   * @param certificate empty without TLS
   */
  record Site(
      Optional<NameResolution.Failure> lookupFailure,
      String address,
      boolean isListening,
      Optional<HttpService.Certificate> certificate) {

    public boolean accepts(int port) {
      return isListening && (port == 80 || (port == 443 && certificate.isPresent()));
    }
  }

  Optional<Site> site(String name);

  Applications applications();
}
