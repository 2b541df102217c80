package dev.skew.rehearse.incident.impact;

/**
 * One fact about an incident, and its evidence.
 *
 * @param row the index of the timeline row that states it; -1 if none does
 * @param place the file and line of the sentence; empty if the user gave the fact
 * @param sentence empty if the user gave the fact
 * @param doubt why the value may be wrong, as a sentence; empty if the document is clear
 */
public record Fact<T>(T value, int row, String place, String sentence, String doubt) {

  /** A fact that the user gave or confirmed. */
  public static <T> Fact<T> given(T value, int row) {
    return new Fact<>(value, row, "", "", "");
  }

  public boolean isConfirmed() {
    return place.isEmpty();
  }

  Fact<T> inRow(int index) {
    return new Fact<>(value, index, place, sentence, doubt);
  }

  Fact<T> undoubted() {
    return new Fact<>(value, row, place, sentence, "");
  }

  /** Keeps an earlier doubt. */
  Fact<T> doubted(String reason) {
    return doubt.isEmpty() ? new Fact<>(value, row, place, sentence, reason) : this;
  }
}
