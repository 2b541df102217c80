package dev.skew.incidents;

import dev.skew.rehearse.recording.Recording;

/** The file from which a run of the user's was read. */
public sealed interface RunOrigin {

  /** A scenario, whose text the analyses of an incident can vary. */
  record OfScenario(String text) implements RunOrigin {}

  /** A recording, which is only compared with the timeline and with its own checkpoints. */
  record OfRecording(Recording recording) implements RunOrigin {}
}
