package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft.Origin;
import dev.skew.rehearse.incident.impact.AffectedReader;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Impact;
import dev.skew.rehearse.incident.impact.ImpactAnswers;
import dev.skew.rehearse.incident.impact.ImpactReader;
import dev.skew.rehearse.incident.impact.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a draft.
 *
 * @param overrides the user's decisions, by row
 * @param impact the impact as read, with the user's answers
 * @param team null if the draft has its own system
 * @param sooner how much earlier the responders act
 */
record DraftInputs(
    String name,
    Text text,
    SortedMap<Integer, RowDecision> overrides,
    Impact impact,
    @Nullable TeamScenario team,
    Duration sooner,
    @Nullable AlignedMetrics metrics) {

  /** A document, the nodes that it names, and its parsed rows with a suggestion for each. */
  record Text(
      Timeline timeline,
      DraftInventory inventory,
      List<ParsedRow> rows,
      List<RowDecision> suggestions) {}

  static DraftInputs of(Timeline timeline) {
    Timeline evidence = timeline.evidence();
    InventoryBuilder builder = new InventoryBuilder(evidence);
    Set<String> people = People.actorsOf(evidence);
    List<ParsedRow> rows = new ArrayList<>();
    for (Row row : evidence.rows()) {
      ParsedRow parsed = row.message().isEmpty() ? ParsedRow.EMPTY : ParsedRow.of(row, people);
      builder.add(parsed);
      rows.add(parsed.mentions().isEmpty() ? ParsedRow.EMPTY : parsed);
    }
    DraftInventory nodes = builder.inventory();
    Text text = new Text(timeline, nodes, rows, Suggester.suggest(timeline.rows(), rows, nodes));
    Impact impact = ImpactReader.read(timeline);
    return new DraftInputs(
        slug(timeline.incident()), text, new TreeMap<>(), impact, null, Duration.ZERO, null);
  }

  Timeline timeline() {
    return text.timeline();
  }

  List<RowDecision> suggestions() {
    return text.suggestions();
  }

  private static String slug(String text) {
    String words =
        text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    String name = words.matches("[a-z].*") ? words : "incident-" + words;
    return name.substring(0, Math.min(name.length(), 63)).replaceFirst("-$", "");
  }

  DraftInputs named(String words) {
    return new DraftInputs(slug(words), text, overrides, impact, team, sooner, metrics);
  }

  /** The recorded cluster replaces the one in the rows, so the suggestions change too. */
  DraftInputs with(AlignedMetrics recorded) {
    return new DraftInputs(name, text, overrides, impact, team, sooner, recorded).suggestAgain();
  }

  DraftInputs answered(Map<Topic, String> answers) {
    Impact answered = ImpactAnswers.apply(impact, answers, timeline());
    return new DraftInputs(name, text, overrides, answered, team, sooner, metrics);
  }

  /** Takes the impact from the metrics, if there are any. */
  DraftInputs measured() {
    if (metrics == null) {
      return this;
    }
    Impact measured = new MeasuredImpact(metrics, impact).impact();
    return new DraftInputs(name, text, overrides, measured, team, sooner, metrics);
  }

  /** The user's nodes replace those in the rows, so the suggestions change too. */
  DraftInputs on(TeamScenario own) {

    Impact located =
        impact.affected().filter(Fact::isConfirmed).isPresent()
            ? impact
            : impact.withAffected(
                AffectedReader.among(timeline(), own::serviceNamed).or(impact::affected));
    return new DraftInputs(name, text, overrides, located, own, sooner, metrics).suggestAgain();
  }

  private DraftInputs suggestAgain() {
    List<RowDecision> suggestions = Suggester.suggest(timeline().rows(), text.rows(), nodes());
    Text revised = new Text(timeline(), text.inventory(), text.rows(), suggestions);
    return new DraftInputs(name, revised, overrides, impact, team, sooner, metrics);
  }

  /** The causes on the user's system, or else all for which one can be drafted. */
  List<Mechanisms.Offer> causes(String service) {
    return team == null
        ? CauseSystem.offers(service)
        : new Mechanisms(team.scenario(), service).offers(kind -> true);
  }

  /** The nodes that commands can name: the user's, or else the recorded or the mentioned ones. */
  DraftInventory nodes() {
    DraftInventory known = metrics == null ? text.inventory() : metrics.inventory(text.inventory());
    return team == null ? known : team.inventory(known);
  }

  DraftInputs shifted(Duration more) {
    return new DraftInputs(name, text, overrides, impact, team, sooner.plus(more), metrics);
  }

  /** A command that equals the row's current one is confirmed; it stays a fault or an action. */
  DraftInputs withCommands(Map<Integer, String> commands, List<RowDecision> current) {
    SortedMap<Integer, RowDecision> all = new TreeMap<>(overrides);
    new TreeMap<>(commands)
        .forEach((row, line) -> all.put(row, decision(row, line.strip(), current)));
    if (all.values().stream().mapToInt(each -> each.parts().size()).sum()
        > Suggester.MAX_COMMANDS) {
      throw new IllegalArgumentException(Suggester.LIMIT_REACHED);
    }
    DraftInputs changed = new DraftInputs(name, text, all, impact, team, sooner, metrics);
    commands.keySet().stream().sorted().forEach(row -> changed.checkEnds(row, current));
    return changed;
  }

  private static RowDecision decision(int row, String text, List<RowDecision> current) {
    if (row < 0 || row >= current.size()) {
      throw new IllegalArgumentException("the timeline has no row " + (row + 1));
    }
    return text.equals(current.get(row).command())
        ? new RowDecision(current.get(row).parts(), Origin.CONFIRMED, "")
        : RowDecision.parse(text, Origin.CONFIRMED);
  }

  /** A confirmed recovery may outlive its fault; a newly written one must have one. */
  private void checkEnds(int row, List<RowDecision> current) {
    RowDecision decision = decision(row);
    if (decision.command().equals(current.get(row).command())) {
      return;
    }
    List<String> ended =
        decision.parts().stream()
            .map(RowDecision.Part::command)
            .filter(Commands::isEnd)
            .flatMap(command -> Commands.ended(command).stream())
            .toList();
    if (ended.isEmpty()) {
      return;
    }
    List<RowDecision> earlier = IntStream.range(0, row).mapToObj(this::decision).toList();
    List<String> known =
        Schedule.entries(timeline().rows().subList(0, row), earlier).stream()
            .filter(entry -> Commands.canEnd(entry.command()))
            .map(DraftEntry::id)
            .toList();
    if (!known.containsAll(ended)) {
      throw new IllegalArgumentException(
          "end needs an earlier row with a lasting fault"
              + (known.isEmpty() ? "" : ", such as " + known.get(known.size() - 1)));
    }
  }

  private RowDecision decision(int row) {
    return overrides.getOrDefault(row, suggestions().get(row));
  }
}
