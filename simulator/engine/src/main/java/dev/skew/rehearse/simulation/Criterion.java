package dev.skew.rehearse.simulation;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One success criterion of a chaos experiment, evaluated over one run.
 *
 * @param name machine-readable
 * @param title human-readable
 * @param detail the reason for the result, with the figures
 * @param figures by name, in display order
 */
public record Criterion(
    String name, String title, Judgement judgement, String detail, Map<String, Number> figures) {

  /** Whether a criterion is met. */
  public enum Judgement {
    MET,
    NOT_MET,
    /** The criterion could not be evaluated. */
    NOT_APPLICABLE
  }

  public Criterion {
    figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
  }
}
