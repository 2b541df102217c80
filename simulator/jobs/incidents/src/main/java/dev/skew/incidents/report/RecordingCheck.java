package dev.skew.incidents.report;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.ReplayComparison;
import dev.skew.runs.result.DivergenceText;
import java.util.Optional;

/**
 * Whether the replay of a recording is the run that was recorded.
 *
 * @param version the version of the Skew that wrote the recording
 * @param isVerified whether the recording has checkpoints, and the replay reproduced all of them
 * @param divergence describes the first checkpoint that was not reproduced
 * @param damage why the recording is incomplete, so that the replay ends at its last checkpoint
 */
public record RecordingCheck(
    String version, boolean isVerified, Optional<String> divergence, Optional<String> damage) {

  /** Takes a comparison that has seen the whole replay. */
  public static RecordingCheck of(Recording recording, ReplayComparison replay) {
    return new RecordingCheck(
        recording.version(),
        replay.isEqual() && !recording.checkpoints().isEmpty(),
        replay.isEqual() ? Optional.empty() : Optional.of(DivergenceText.of(replay)),
        recording.damage());
  }

  void write(JsonObject json) {
    json.put("version", version)
        .put("verified", isVerified)
        .putIfPresent("divergence", divergence)
        .putIfPresent("damage", damage);
  }
}
