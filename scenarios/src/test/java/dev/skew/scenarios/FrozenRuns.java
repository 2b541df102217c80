package dev.skew.scenarios;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.rehearse.catalog.Catalog.Entry;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.Harm;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.training.course.Responder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.zip.CRC32;

/**
 * Repeats the pins of frozen models. With a release on the class path in place of the current
 * build, it produces them: it reads only the inputs of a pin, and writes the whole line.
 */
final class FrozenRuns {

  private static final long SERIES_SEED = 1;

  private final Model model;
  private final Map<String, Map<String, Long>> digestsByScenario = new HashMap<>();

  private FrozenRuns(Model model) {
    this.model = model;
  }

  /**
   * The arguments are a file of pins and the file for the results. Each line has a model number,
   * the name of one of the model's files of pins without its extension, and a line of that file.
   */
  public static void main(String[] arguments) throws IOException, ScenarioException {
    Map<Model, FrozenRuns> models = new HashMap<>();
    List<String> results = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of(arguments[0]))) {
      String[] fields = line.split(" ", 3);
      FrozenRuns runs =
          models.computeIfAbsent(Model.of(Long.parseLong(fields[0])), FrozenRuns::new);
      results.add(String.join(" ", fields[0], fields[1], runs.repeat(fields[1], fields[2])));
    }
    Files.write(Path.of(arguments[1]), results);
  }

  private String repeat(String kind, String pin) throws IOException, ScenarioException {
    String[] fields = pin.split(" ", -1);
    return switch (kind) {
      case "trace-hashes" -> run(PinnedRun.parse(pin));
      case "drill-scores" -> play(fields[0], Long.parseLong(fields[1]), fields[2]);
      case "series" -> series(fields[0], fields[1]);
      case "shared-files" -> sharedFile(fields[0], Integer.parseInt(fields[1]));
      default -> throw new IllegalArgumentException("unknown kind of pin: " + kind);
    };
  }

  private String run(PinnedRun pin) throws IOException, ScenarioException {
    Report report = pin.length().run(scenario(pin.file()), pin.seed(), commands(pin.file()));
    return PinnedRun.of(pin.file(), pin.length(), report).toString();
  }

  /** The reference responder types at a human pace, and the other scripts type fast. */
  private String play(String file, long seed, String script) throws ScenarioException {
    Duration pace = script.startsWith("course/") ? Responder.HUMAN_PACE : Duration.ofSeconds(1);
    PlayedDrill played =
        new Responder(text(script), pace).play(RunRequest.of(scenario(file), seed)).drill();
    return "%s %d %s %s %s"
        .formatted(file, seed, script, played.report().traceHash(), figures(played.score()));
  }

  /** The medals and numbers of a score. Its wording can change. */
  private static String figures(Score score) {
    StringJoiner figures = new StringJoiner(" ").add(score.medal().label());
    for (Score.CategoryGrade each : score.earned()) {
      String what = each.category().replace(' ', '-');
      figures.add(what + "=" + each.mark().medal().label() + ":" + rounded(each.mark().value()));
    }
    DrillOutcome outcome = score.outcome().orElseThrow();
    Harm harm = outcome.harm();
    return figures
        .add("mitigated=" + rounded(outcome.mitigateSeconds()))
        .add("remaining=" + outcome.remaining().size())
        .add("failed=" + harm.failedRequests())
        .add("lost=" + harm.lostWrites())
        .add("restarts=" + harm.restarts().size())
        .add("escalations=" + harm.wrongEscalations().size())
        .add("changes=" + harm.unneededChanges().size())
        .toString();
  }

  private static String rounded(double value) {
    return String.format(Locale.ROOT, "%.3f", value);
  }

  private String series(String file, String metric) throws IOException, ScenarioException {
    if (!digestsByScenario.containsKey(file)) {
      digestsByScenario.put(file, digests(file));
    }
    return "%s %s %016x".formatted(file, metric, digestsByScenario.get(file).get(metric));
  }

  /** For each metric of a monitored run, a digest of the labels and samples of its series. */
  private Map<String, Long> digests(String file) throws IOException, ScenarioException {
    RunRequest request =
        new RunRequest(scenario(file), SERIES_SEED, commands(file), OptionalLong.empty());
    Monitoring monitoring = new Monitoring(request, model.rules());
    new Simulation().run(request, monitoring);
    Map<String, Long> digests = new HashMap<>();
    for (Series series : monitoring.series().select(List.of(), 0, Long.MAX_VALUE)) {
      Samples samples = new Samples();
      series.read(0, Long.MAX_VALUE, samples);
      long digest = series.labels().toString().hashCode();
      for (int i = 0; i < samples.size(); i++) {
        String sample = samples.millisAt(i) + " " + Double.doubleToLongBits(samples.valueAt(i));
        digest = digest * 31 + sample.hashCode();
      }
      digests.merge(series.labels().get(Labels.NAME), digest, (all, next) -> all * 31 + next);
    }
    return digests;
  }

  /**
   * All models read the same presets, profiles and runtimes, so these files may only grow at their
   * end.
   */
  private static String sharedFile(String file, int lines) {
    List<String> released =
        BundledText.read(FrozenRuns.class, "/" + file)
            .lines()
            .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
            .limit(lines)
            .toList();
    CRC32 checksum = new CRC32();
    checksum.update(String.join("\n", released).getBytes(StandardCharsets.UTF_8));
    return "%s %d %08x".formatted(file, released.size(), checksum.getValue());
  }

  private Scenario scenario(String file) throws ScenarioException {
    return ScenarioReader.read(file, text(file), model);
  }

  /**
   * Reads a test resource of the model, or one that the program includes, such as a drill with its
   * base.
   */
  private String text(String file) {
    return new Entry(EntryKind.SCENARIO, file, "/models/" + model.number() + "/" + file, true)
        .text();
  }

  /** Reads {@code NAME.commands} beside {@code NAME.yaml}: a second and a command on each line. */
  private List<TimedCommand> commands(String scenario) throws IOException {
    Path file = PinnedRun.fileOf(model).resolveSibling(scenario.replace(".yaml", ".commands"));
    if (!Files.exists(file)) {
      return List.of();
    }
    return Files.readAllLines(file).stream()
        .map(line -> line.split(" ", 2))
        .map(fields -> new TimedCommand(Long.parseLong(fields[0]) * SimTime.SECOND, fields[1]))
        .toList();
  }
}
