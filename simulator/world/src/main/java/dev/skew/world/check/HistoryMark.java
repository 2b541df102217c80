package dev.skew.world.check;

/** How far the history of a server's data had got at some moment, such as a position in its log. */
public interface HistoryMark {

  /** Whether this history has everything that another one of the same store had. */
  boolean includes(HistoryMark other);

  /** Whether this history has had all of that, even if another branch has since overwritten it. */
  default boolean descendsFrom(HistoryMark other) {
    return includes(other);
  }
}
