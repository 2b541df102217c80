package dev.skew.serve.job;

import dev.skew.alerts.TuneTarget;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Sha256;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cache.BuildDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The order of a tuning, with digests of what else decides its report. A server that reads the
 * order again compares them. The field names are stored and must not change.
 *
 * @param build empty if it is unknown
 * @param scenarios covers their texts, as an order may only name them
 * @param monitoring covers the rules, routing and profile, which a server's project can complete
 * @param audit covers the audit of the routing, whose original text is not in the order
 */
record StoredTuning(String order, String build, String scenarios, String monitoring, String audit) {
  static StoredTuning of(TuningSpec spec) {
    String order = spec.order().json();
    return new StoredTuning(
        order,
        BuildDigest.ofThisProgram().orElse(""),
        scenariosOf(spec),
        Sha256.hex(order),
        spec.obstacle().isPresent() ? "" : AuditDigest.of(spec.request().monitoring()));
  }

  static StoredTuning parse(String json) {
    return JsonText.mapper().convertValue(JsonText.parse(json), StoredTuning.class);
  }

  /**
   * Reads the order to take part in its runs.
   *
   * @throws TuningMismatchException if this server would simulate other runs
   */
  TuningSpec readForRuns(TuningSpec.Reader reader) {
    require(
        BuildDigest.ofThisProgram().equals(Optional.of(build)),
        "it was started with another build of Skew or Java");
    TuningSpec spec = reader.readStored(order);
    require(scenariosOf(spec).equals(scenarios), "a scenario that it names has other contents now");
    return spec;
  }

  /**
   * Reads the order to resume it.
   *
   * @throws TuningMismatchException if this server would simulate other runs, or report them
   *     differently
   */
  TuningSpec readForReport(TuningSpec.Reader reader) {
    TuningSpec spec = readForRuns(reader);
    StoredTuning now = of(spec);
    require(now.monitoring.equals(monitoring), "the server's project has other files now");
    require(
        now.audit.equals(audit),
        "its audit refers to the original routing file, which is never stored");
    return spec;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new TuningMismatchException(problem);
    }
  }

  private static String scenariosOf(TuningSpec spec) {
    List<ScenarioFile> files = new ArrayList<>();
    if (spec.request().target() instanceof TuneTarget.OwnSystem own) {
      files.add(own.system());
      own.earlier().ifPresent(files::add);
    } else if (spec.request().target() instanceof TuneTarget.Timelines timelines) {
      files.addAll(timelines.scenarios());
    }
    return Sha256.hex(JsonText.of(files.stream().map(ScenarioFile::text).toList()));
  }
}
