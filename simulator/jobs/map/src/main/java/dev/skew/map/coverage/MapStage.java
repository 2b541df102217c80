package dev.skew.map.coverage;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.skew.kernel.text.Keyword;

/** How far a coverage map has come. The stages are in the order in which it reaches them. */
public enum MapStage implements Keyword {
  /** The total loss of each component has run under the assumed settings. */
  LOSSES,
  /** Every fault has run under the assumed settings. */
  PROVISIONAL,
  /** The reruns under other settings and the routine events have run too. */
  COMPLETE;

  @JsonValue
  @Override
  public String label() {
    return Keyword.super.label();
  }
}
