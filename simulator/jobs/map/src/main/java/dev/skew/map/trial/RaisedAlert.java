package dev.skew.map.trial;

import dev.skew.observe.alert.Firing;

/**
 * A firing in a run, with its rule and its delivery. Times count from the start of the run, and are
 * {@link #NEVER} for what did not happen.
 *
 * @param rule the index of its rule
 * @param notifiedMillis its first notification to any receiver
 * @param page the receiver and the group of its first page; alerts that share it arrive together
 * @param endedBeforeDue whether it reached nobody only because it resolved too soon
 */
public record RaisedAlert(
    int rule,
    Firing firing,
    long notifiedMillis,
    long pagedMillis,
    String page,
    boolean endedBeforeDue) {
  public static final long NEVER = Long.MAX_VALUE;

  /** An alert that was delivered, or that something else kept from its receivers. */
  public RaisedAlert(int rule, Firing firing, long notifiedMillis, long pagedMillis, String page) {
    this(rule, firing, notifiedMillis, pagedMillis, page, /* endedBeforeDue= */ false);
  }

  public boolean isPaging() {
    return pagedMillis != NEVER;
  }

  public long firedMillis() {
    return firing.firedMillis();
  }
}
