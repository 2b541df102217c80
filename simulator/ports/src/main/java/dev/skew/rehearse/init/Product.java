package dev.skew.rehearse.init;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A well-known program, and how to recognize it.
 *
 * @param system the one that simulates it, if it is simulated
 */
public record Product(
    Kind kind,
    String title,
    String system,
    Pattern images,
    Pattern names,
    List<String> schemes,
    List<String> ports,
    List<String> variables,
    List<String> metrics) {

  /** Whether one system simulates both, as it does a server and a proxy that runs beside it. */
  public boolean isSimulatedWith(Product other) {
    return kind == Kind.SIMULATED && other.kind == kind && system.equals(other.system);
  }

  /** Whether it is some database, of which {@code system} names the most likely product. */
  public boolean isUnspecified() {
    return kind == Kind.DATABASE && !system.equals(title);
  }

  /** Whether its instances are members of a cluster, which a variable gives any names. */
  public boolean namesMembers() {
    return variables.stream().anyMatch(name -> name.endsWith("_NAME"));
  }

  public boolean isDatabase() {
    return kind == Kind.SIMULATED || kind == Kind.DATABASE;
  }

  /** What becomes of a product in a draft, as {@code products.txt} describes. */
  public enum Kind {
    SIMULATED,
    DATABASE,
    CACHE,
    BROKER,
    PROXY,
    FLAGS,
    CONTROLLER,
    TELEMETRY,
    LOAD,
    TOOL,
    AUXILIARY;

    public boolean holdsData() {
      return this == SIMULATED || this == DATABASE || this == CACHE || this == BROKER;
    }
  }
}
