package dev.skew.system.host;

import dev.skew.kernel.Reason;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.rehearse.silence.SilenceAction.Add;
import dev.skew.rehearse.silence.SilenceAction.Expire;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The commands that add, change and expire the silences of Alertmanager. */
final class SilenceCommands {

  private static final Flag<List<LabelMatcher>> MATCHERS =
      new Flag<>(
          "matchers",
          "MATCHERS",
          Silence::parseMatchers,
          SilenceCommands::writeMatchers,
          null,
          "labels of the alerts to mute, such as alertname=TargetDown,job=~node.*");
  private static final Flag<Duration> LENGTH =
      Flag.duration("for", Duration.ofHours(1), "time from its start to its end");
  private static final Flag<Duration> DELAY =
      Flag.duration("delay", Duration.ZERO, "time until it starts");
  private static final Flag<String> NEW_ID =
      text("id", "ID", "", "its ID, or that of the silence to replace (default: generated)");
  private static final Flag<String> AUTHOR = text("author", "TEXT", "", "who created it");
  private static final Flag<String> COMMENT = text("comment", "TEXT", "", "why it was created");
  private static final Flag<Map<String, String>> ANNOTATIONS =
      new Flag<>(
          "annotations",
          "PAIRS",
          SilenceCommands::readPairs,
          SilenceCommands::writePairs,
          Map.of(),
          "further notes, such as ticket=OPS-7,team=data");
  private static final Flag<String> ID = text("id", "ID", null, "the silence");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("silence", "add", Add.class)
              .withoutNodes()
              .atOnce()
              .with(MATCHERS, Add::matchers)
              .with(LENGTH, Add::length)
              .with(DELAY, Add::delay)
              .with(NEW_ID, Add::id)
              .with(AUTHOR, Add::author)
              .with(COMMENT, Add::comment)
              .with(ANNOTATIONS, Add::annotations)
              .make(
                  "mute the notifications of alerts, as amtool does",
                  args ->
                      new Add(
                          args.get(NEW_ID),
                          args.get(MATCHERS),
                          args.get(DELAY),
                          args.get(LENGTH),
                          args.get(AUTHOR),
                          args.get(COMMENT),
                          args.get(ANNOTATIONS)))
              .phrase("silence {matchers} for {for}")
              .validate((action, scope) -> needsModel(scope))
              .apply(active -> active.answer(/* done= */ true, Reason.verbatim(perform(active))))
              .answered(),
          FaultType.of("silence", "expire", Expire.class)
              .withoutNodes()
              .atOnce()
              .with(ID, Expire::id)
              .makeRecord("end a silence")
              .phrase("expire the silence {id}")
              .validate((action, scope) -> needsModel(scope))
              .refuse(SilenceCommands::needsSilence)
              .apply(SilenceCommands::perform));

  private SilenceCommands() {}

  private static Flag<String> text(
      String name, String value, @Nullable String fallback, String help) {
    return new Flag<>(name, value, text -> text, SilenceCommands::quoted, fallback, help);
  }

  /** An empty text is a default, which neither a command nor the help shows. */
  private static String quoted(String text) {
    return text.isEmpty() ? "" : ChaosLine.quote(text);
  }

  private static String writeMatchers(List<LabelMatcher> matchers) {
    return quoted(Silence.formatMatchers(matchers));
  }

  private static Map<String, String> readPairs(String text) {
    Map<String, String> pairs = new TreeMap<>();
    for (LabelMatcher each : Silence.parseMatchers(text)) {
      if (each.kind() != LabelMatcher.Kind.EQUAL) {
        throw new IllegalArgumentException("must be pairs such as ticket=OPS-7, got " + each);
      }
      pairs.put(each.name(), each.value());
    }
    return pairs;
  }

  private static String writePairs(Map<String, String> pairs) {
    return writeMatchers(
        pairs.entrySet().stream()
            .map(each -> LabelMatcher.equal(each.getKey(), each.getValue()))
            .toList());
  }

  private static Optional<Reason> needsModel(FaultScope scope) {
    return ModelFeature.SILENCE_COMMANDS.isIn(HostFaults.modelOf(scope))
        ? Optional.empty()
        : Optional.of(HostReason.NO_SILENCE_COMMANDS.with());
  }

  private static Optional<Reason> needsSilence(ActiveFault<Expire> active) {
    List<String> ids =
        active.get(Cluster.class).silences().list().stream().map(RunSilence::id).toList();
    return Refusal.ifUnknown("silence", active.fault().id(), ids, /* isComplete= */ true);
  }

  private static String perform(ActiveFault<? extends SilenceAction> active) {
    Cluster cluster = active.get(Cluster.class);
    return cluster.silences().perform(active.fault(), active.entry(), cluster.queue().nowNanos());
  }
}
