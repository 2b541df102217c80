package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;

/** What a fact is about. The label names its flag and its field in the API. */
public enum Topic implements Keyword {
  AFFECTED("What was affected?", "a service name, such as checkout"),
  SEVERITY("How badly?", "a share of failed requests or a latency, such as 35% or 2s"),
  START(
      "When did the impact start?",
      "a time, such as 2024-06-04 09:00 UTC, or a row, such as row-2"),
  END("When did it end?", "a time, such as 2024-06-04 09:25 UTC, or a row, such as row-4"),
  ENDING("What ended it?", "rollback, restart, scaling, failover, fix, provider or itself"),
  CAUSE(
      "What caused it?",
      "a fault of the catalog, such as app-pool-leak, several joined by +, or unknown"),
  STATUS("Which status did the failed requests get?", "an HTTP status from 400 to 599"),
  PHASES(
      "Did the share of failed requests change?",
      "times or rows with the share from then on, such as 09:10=100%, row-5=20%, or none");

  private final String question;
  private final String form;

  Topic(String question, String form) {
    this.question = question;
    this.form = form;
  }

  public String question() {
    return question;
  }

  /** Describes a valid answer. */
  public String form() {
    return form;
  }
}
