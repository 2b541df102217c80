package dev.skew.serve.cli.alert;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.job.TuningOutcome;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields of a server's responses that the command line reads; openapi.yaml describes them. */
record TuningStatus(
    String id,
    boolean over,
    int runs,
    int runsDone,
    List<Gap> gaps,
    List<String> preview,
    List<String> notes,
    List<RuleSource> betterFiles,
    @Nullable String problem,
    @Nullable TuningOutcome outcome,
    @Nullable String formatted,
    @Nullable String html,
    @Nullable String export) {
  record Gap(String text) {}

  /** A server omits empty lists. */
  TuningStatus {
    Objects.requireNonNull(id);
    gaps = Objects.requireNonNullElse(gaps, List.of());
    preview = Objects.requireNonNullElse(preview, List.of());
    notes = Objects.requireNonNullElse(notes, List.of());
    betterFiles = Objects.requireNonNullElse(betterFiles, List.of());
  }

  static TuningStatus parse(String json) {
    try {
      return JsonText.mapper()
          .readerFor(TuningStatus.class)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .readValue(json);
    } catch (JsonProcessingException e) {
      throw new BadInputException(
          "--server: the response is not the status of a tuning; check the URL");
    }
  }
}
