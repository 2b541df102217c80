package dev.skew.serve.incident;

import dev.skew.kernel.text.Keyword;

/** A kind of incident analysis. The latest result of each kind is stored under its label. */
public enum AnalysisKind implements Keyword {
  REPLAY,
  WHAT_IF,
  RULES,
  FIT,
  CAUSES,
  /** All that {@code skew import} reports, which leaves the stored incident as it is. */
  IMPORT
}
