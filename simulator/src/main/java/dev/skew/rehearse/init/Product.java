package dev.skew.rehearse.init;

import java.util.List;
import java.util.regex.Pattern;

/** A well-known program, and how to recognize it. */
public record Product(
    Kind kind,
    String title,
    Pattern images,
    Pattern names,
    List<String> schemes,
    List<String> ports,
    List<String> metrics) {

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
    TOOL;

    public boolean holdsData() {
      return this == SIMULATED || this == DATABASE || this == CACHE || this == BROKER;
    }
  }
}
