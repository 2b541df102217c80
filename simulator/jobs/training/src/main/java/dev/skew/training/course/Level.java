package dev.skew.training.course;

/** The difficulty of a drill. */
public enum Level {
  BASIC("Basic", "One fault with a short repair, such as a rollback."),
  INTERMEDIATE(
      "Intermediate",
      "The repair needs the tools of a host or a data store, or its steps have an order."),
  ADVANCED("Advanced", "Data is at risk, or several things fail at once.");

  private final String title;
  private final String summary;

  Level(String title, String summary) {
    this.title = title;
    this.summary = summary;
  }

  /** The value of {@code level} in a scenario, from 1. */
  public int number() {
    return switch (this) {
      case BASIC -> 1;
      case INTERMEDIATE -> 2;
      case ADVANCED -> 3;
    };
  }

  public String title() {
    return title;
  }

  public String summary() {
    return summary;
  }

  public static Level of(int number) {
    return values()[number - 1];
  }
}
