package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.TimelineEntry.Repeat;
import dev.skew.world.fault.TimelineEntry.Window;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.grammar.FaultGrammar.LineContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** The fields of a timeline entry. */
final class TimelineTable {

  private static final Duration MAX_DURATION = Duration.ofDays(31);
  private static final long MAX_REPEATS = 100_000;
  private static final Shape<Duration> TIME = Scalars.duration(Duration.ZERO, MAX_DURATION);

  static final Shape<Double> WEEKLY_RATE = Scalars.number(0, 10_000);

  /** The raw fields of an entry. */
  private record Parts(
      Window at,
      String fault,
      Optional<NodeSelector> nodes,
      Optional<Duration> duration,
      Optional<Duration> every,
      Optional<Duration> until,
      String id,
      String comment,
      boolean benign,
      double perWeek,
      String cause) {}

  private static final Parts TEMPLATE =
      new Parts(
          new Window(Duration.ZERO, Duration.ZERO),
          "",
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          "",
          "",
          false,
          TimelineEntry.DEFAULT_PER_WEEK,
          "");

  private static final Field<Parts, String> ID =
      Field.of(
          "id",
          Scalars.name("a name"),
          Parts::id,
          "Identifies the entry in the trace and names its random stream.");
  private static final Field<Parts, Window> AT =
      Field.required(
          "at",
          new WindowShape(),
          Parts::at,
          "Start time, or a range from which it is chosen at random.");
  private static final Field<Parts, Optional<Duration>> FOR =
      Field.of(
          "for",
          Shapes.optional(Scalars.duration(Duration.ofNanos(1), MAX_DURATION)),
          Parts::duration,
          "Fault duration; same as --duration.");
  private static final Field<Parts, Optional<Duration>> EVERY =
      Field.of(
          "every",
          Shapes.optional(Scalars.duration(Duration.ofMillis(1), MAX_DURATION)),
          Parts::every,
          "Repeat interval (default: run once).");
  private static final Field<Parts, Optional<Duration>> UNTIL =
      Field.of(
          "until",
          Shapes.optional(TIME),
          Parts::until,
          "Latest start of a repetition (default: end of the run). Requires every.");
  private static final Field<Parts, Optional<NodeSelector>> NODES =
      Field.of(
          "nodes",
          Shapes.optional(new SelectorShape()),
          Parts::nodes,
          "Target nodes, also for host commands such as tc; same as --nodes.");
  private static final Field<Parts, String> FAULT =
      Field.required("fault", CommandField.COMMAND, Parts::fault, "Command to run.");
  private static final Field<Parts, String> COMMENT =
      Field.of("comment", Scalars.text(1_000), Parts::comment, "Free-form note.");
  private static final Field<Parts, Boolean> BENIGN =
      Field.of(
          "benign",
          Scalars.BOOLEAN,
          Parts::benign,
          "Marks a routine event: `skew tune` counts alerts on it as false positives.");
  private static final Field<Parts, Double> PER_WEEK =
      Field.of(
          "perWeek", WEEKLY_RATE, Parts::perWeek, "How often a benign entry occurs in production.");

  private static final Field<Parts, String> CAUSE =
      Field.of(
          "cause",
          Scalars.name("a name"),
          Parts::cause,
          "Names an alternative. The seed selects one cause, and entries of the others do not run.");

  private static final ObjectShape<Parts> PARTS =
      ObjectShape.of("timeline-entry", TEMPLATE, "A scheduled fault or operator action.")
          .with(AT, FAULT, NODES, FOR, EVERY, UNTIL, ID, COMMENT, BENIGN, PER_WEEK, CAUSE)
          .check(TimelineTable::checkRate, BENIGN, PER_WEEK)
          .requires(UNTIL, EVERY)
          .check(TimelineTable::checkEnd, AT, UNTIL)
          .check(TimelineTable::checkStart, AT)
          .check(TimelineTable::checkRepeats, AT, EVERY, UNTIL)
          .check(values -> CommandField.check(values, FAULT, given(values)), FAULT)
          .makeRecord();

  static final Shape<TimelineEntry> ENTRY = new MappedShape<>(PARTS, TimelineTable::entry);

  private TimelineTable() {}

  private static TimelineEntry entry(Parts parts) {
    FaultScript script = CommandField.parsed(parts.fault(), given(parts));
    // Without until, repetition ends with the run.
    Repeat repeat =
        parts
            .every()
            .map(every -> new Repeat(every, parts.until().orElse(MAX_DURATION)))
            .orElse(null);
    return new TimelineEntry(
        parts.id(),
        parts.at(),
        repeat,
        script,
        parts.comment(),
        parts.benign(),
        parts.perWeek(),
        parts.cause());
  }

  private static LineContext given(Parts parts) {
    return new LineContext(parts.nodes().orElse(null), parts.duration().orElse(null));
  }

  /** Invalid nodes are reported separately, so a placeholder avoids a second error. */
  private static LineContext given(Values values) {
    NodeSelector nodes = values.isValid(NODES) ? values.orNull(NODES) : NodeSelector.ALL;
    return new LineContext(nodes, values.orNull(FOR));
  }

  private static void checkRate(Values values) {
    if (values.isGiven(PER_WEEK) && !values.get(BENIGN)) {
      values.reject(PER_WEEK, "requires benign: true");
    }
  }

  private static void checkEnd(Values values) {
    values
        .get(UNTIL)
        .filter(until -> until.compareTo(values.get(AT).to()) < 0)
        .ifPresent(until -> values.reject(UNTIL, "must not be earlier than \"at\""));
  }

  private static void checkStart(Values values) {
    Duration from = values.get(AT).from();
    values
        .place()
        .later(
            names -> {
              if (from.compareTo(names.duration()) >= 0) {
                values.reject(
                    AT,
                    "must be before the end of the run, %s, got %s"
                        .formatted(
                            Quantities.duration(names.duration()), Quantities.duration(from)));
              }
            });
  }

  private static void checkRepeats(Values values) {
    Duration from = values.get(AT).from();
    Optional<Duration> every = values.get(EVERY);
    if (every.isEmpty()) {
      return;
    }
    values
        .place()
        .later(
            names -> {
              Duration end = values.get(UNTIL).orElse(names.duration());
              Duration last = end.compareTo(names.duration()) < 0 ? end : names.duration();
              long times = last.minus(from).toNanos() / every.get().toNanos();
              if (times > MAX_REPEATS) {
                values.reject(
                    EVERY, "repeats %d times; the limit is %d".formatted(times, MAX_REPEATS));
              }
            });
  }

  /** A time, or a range from which one is drawn. */
  private record WindowShape() implements Shape<Window> {

    @Override
    public @Nullable Window read(Node node, Place place, @Nullable Window base) {
      if (!(node instanceof SequenceNode sequence)) {
        Duration at = TIME.read(node, place, null);
        return at == null ? null : new Window(at, at);
      }
      if (sequence.getValue().size() != 2) {
        place.problem(node, "must be a time such as 30s or a range such as [10s, 20s]");
        return null;
      }
      Duration from = TIME.read(sequence.getValue().get(0), place.item(0), null);
      Duration to = TIME.read(sequence.getValue().get(1), place.item(1), null);
      if (from == null || to == null) {
        return null;
      }
      if (to.compareTo(from) < 0) {
        place.problem(
            node,
            "must not end before it begins, got %s to %s"
                .formatted(Quantities.duration(from), Quantities.duration(to)));
        return null;
      }
      return new Window(from, to);
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
      Map<String, Object> time = TIME.schema(definitions);
      Map<String, Object> pair =
          Shapes.keywords("type", "array", "items", time, "minItems", 2, "maxItems", 2);
      return Map.of("oneOf", List.of(time, pair));
    }

    @Override
    public String description() {
      return "a time such as 30s or a range such as [10s, 20s]";
    }
  }

  /** A node selector, as for {@code --nodes}. */
  private record SelectorShape() implements Shape<NodeSelector> {

    private static final Shape<String> TEXT = Scalars.text(1_000);

    @Override
    public @Nullable NodeSelector read(Node node, Place place, @Nullable NodeSelector base) {
      // YAML parses a count as a number, so use its text.
      String text = YamlNodes.isNumber(node) ? YamlNodes.text(node) : TEXT.read(node, place, null);
      if (text == null) {
        return null;
      }
      try {
        return FaultGrammar.selector(text);
      } catch (IllegalArgumentException e) {
        place.problem(node, String.valueOf(e.getMessage()));
        return null;
      }
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
      return Map.of(
          "oneOf",
          List.of(TEXT.schema(definitions), Shapes.keywords("type", "integer", "minimum", 1)));
    }

    @Override
    public String type() {
      return "[node selector](README.md#node-selectors)";
    }

    @Override
    public String description() {
      return "a node selector such as 20%, 2, etcd-0,etcd-1, leader or 50%/role:store";
    }

    @Override
    public String write(NodeSelector value) {
      return value.toString();
    }
  }
}
