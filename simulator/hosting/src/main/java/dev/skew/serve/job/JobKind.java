package dev.skew.serve.job;

import dev.skew.kernel.text.Keyword;

/** A kind of job that computes on one server. Its label is stored, and must not change. */
public enum JobKind implements Keyword {
  TUNING,
  SEARCH,
  BACKTEST,
  SCORE;

  /** The name of the job with an ID, such as {@code search 1f6a03c9}. */
  public String nameOf(String id) {
    return label() + " " + id;
  }

  String idOf(String name) {
    return name.substring(nameOf("").length());
  }

  /** A server runs one search at a time, beside its other jobs. */
  String dispatcher() {
    return this == SEARCH ? "skew.search-dispatcher" : "skew.job-dispatcher";
  }
}
