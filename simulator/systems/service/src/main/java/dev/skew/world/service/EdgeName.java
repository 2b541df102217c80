package dev.skew.world.service;

/** A dependency of one service on another, written {@code svc-order:database}. */
public final class EdgeName {

  private final String from;
  private final String to;
  private final String text; // cached, because every call traces it

  public EdgeName(String from, String to) {
    this.from = from;
    this.to = to;
    this.text = from + ":" + to;
  }

  public String from() {
    return from;
  }

  public String to() {
    return to;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof EdgeName edge && text.equals(edge.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
