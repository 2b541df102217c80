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
 * @param figures the figures, by name, in display order
 * @param remedy what would let a run evaluate it; empty if this run has
 */
public record Criterion(
    String name,
    String title,
    Judgement judgement,
    String detail,
    Map<String, Number> figures,
    String remedy) {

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

  public Criterion(
      String name, String title, Judgement judgement, String detail, Map<String, Number> figures) {
    this(name, title, judgement, detail, figures, "");
  }

  public static Criterion of(
      String name, String title, CheckResult result, Map<String, Number> figures) {
    Judgement judgement =
        switch (result.status()) {
          case HOLDS -> Judgement.MET;
          case FAILS -> Judgement.NOT_MET;
          case CUT_SHORT, NOT_TESTED, INCONCLUSIVE -> Judgement.NOT_APPLICABLE;
        };
    return new Criterion(name, title, judgement, result.detail(), figures, result.remedy());
  }
}
