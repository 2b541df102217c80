package dev.skew.serve.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.SkippedRule;
import java.util.List;
import java.util.stream.Stream;

/** Messages about the ignored, approximated or skipped parts of a request's files. */
public record MonitoringNotes(List<String> notes, List<SkippedRule> skippedRules) {

  public static final MonitoringNotes NONE = new MonitoringNotes(List.of(), List.of());

  public MonitoringNotes {
    notes = List.copyOf(notes);
    skippedRules = List.copyOf(skippedRules);
  }

  /** A copy with further notes. */
  public MonitoringNotes with(List<String> more) {
    return new MonitoringNotes(Stream.concat(notes.stream(), more.stream()).toList(), skippedRules);
  }

  /** Writes the fields that are not empty. */
  public void writeTo(JsonObject json) {
    json.putUnlessEmpty("notes", notes).putUnlessEmpty("skippedRules", skippedRules);
  }
}
