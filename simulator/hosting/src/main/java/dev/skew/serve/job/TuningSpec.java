package dev.skew.serve.job;

import dev.skew.alerts.TuneRequest;
import java.util.Optional;

/**
 * The request for a tuning, and what the server itself needs.
 *
 * @param obstacle why it cannot resume, if its order lacks some of its inputs
 */
public record TuningSpec(
    TuneRequest request, JobOrder order, TuningTask.Options options, Optional<String> obstacle) {
  /**
   * Reads the JSON of a {@link JobOrder}, without its history. It throws if this server refuses the
   * request.
   */
  public interface Reader {
    TuningSpec readStored(String order);
  }
}
