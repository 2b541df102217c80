package dev.skew.history.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.history.load.HistoryRequest.Incidents;
import dev.skew.history.load.HistoryRequest.KnownIncident;
import dev.skew.runs.job.OptionStyle;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the files and requests of a history from text. */
public final class HistoryInputs {

  private HistoryInputs() {}

  public static HistoryFiles file(String name, String text) {
    return HistoryFiles.ofUploads(List.of(Map.entry(name, text.getBytes(UTF_8))));
  }

  /** A request in UTC whose incidents are the lines of a list. */
  public static HistoryRequest request(
      HistorySource source,
      Optional<String> from,
      Optional<String> to,
      List<KnownIncident> incidents,
      boolean usesRecorded,
      OptionStyle style) {
    return new HistoryRequest(
        source,
        from,
        to,
        Optional.empty(),
        new Incidents(incidents, List.of(), List.of(), List.of()),
        usesRecorded,
        style);
  }
}
