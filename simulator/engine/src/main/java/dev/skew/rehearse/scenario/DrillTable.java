package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.DrillPart.Cause;
import dev.skew.rehearse.scenario.DrillPart.Clue;
import java.util.List;

/** The fields of {@code drill}. */
final class DrillTable {

  private static final ObjectShape<Clue> HINT =
      ObjectShape.of(
              "drill-hint",
              new Clue("", "", ""),
              "Hints for one fault. The affected nodes and the repair are generated from the"
                  + " run.")
          .field(
              "fault",
              Scalars.name("a name"),
              Clue::fault,
              "ID of the timeline entry (default: all faults without their own hint).")
          .required("where", Scalars.text(300), Clue::where, "First hint: where to look.")
          .required("what", Scalars.text(300), Clue::what, "Second hint: the type of fault.")
          .makeRecord();

  private static final Shape<String> PROSE = Scalars.text(10_000);

  private static final Shape<String> PATH = Scalars.text(1000);
  private static final Shape<List<String>> PATHS = Shapes.oneOrList(PATH, 100);

  private static final ObjectShape<Cause> CAUSE =
      ObjectShape.of("drill-cause", new Cause("", ""), "One of the alternative causes of a drill.")
          .required(
              "name", Scalars.name("a name"), Cause::name, "The `cause` of its timeline entries.")
          .required(
              "debrief",
              PROSE,
              Cause::debrief,
              "What happened, how to recognize it and how to repair it.")
          .makeRecord();

  private static final Field<DrillPart, List<Cause>> CAUSES =
      Field.of(
          "causes",
          Shapes.list(CAUSE, 0, 100),
          DrillPart::causes,
          "A debrief for each cause in the timeline.");

  static final ObjectShape<DrillPart> DRILL =
      ObjectShape.of("drill", new DrillPart(List.of()), "Drill settings.")
          .field(
              "hints", Shapes.list(HINT, 0, 100), DrillPart::hints, "Custom hints for the trainee.")
          .field(
              "level",
              Shapes.optional(Scalars.count(1, DrillPart.LEVELS)),
              DrillPart::level,
              "Difficulty, from 1 (easiest) to 3.")
          .field(
              "title",
              Scalars.text(80),
              DrillPart::title,
              "Title for the trainee. Describe the symptom, not the cause.")
          .field("briefing", PROSE, DrillPart::briefing, "What the trainee knows before the page.")
          .field(
              "runbook", Scalars.text(200), DrillPart::runbook, "Name of the runbook for the page.")
          .field(
              "pages",
              Shapes.list(Scalars.text(200), 0, 100),
              DrillPart::pages,
              "Alerts that should page for the incident. Shortens the default group wait to 5s.")
          .field(
              "missingAlerts",
              Shapes.list(Scalars.text(200), 0, 100),
              DrillPart::missingAlerts,
              "Alerts that the team in this drill lacks, such as those that name the cause.")
          .field(
              "warnings",
              Shapes.list(Scalars.text(200), 0, 100),
              DrillPart::warnings,
              "If set, the team has only these alerts and those in `pages`, and the default routing sends these to its chat.")
          .field(
              "perJobAlerts",
              Scalars.BOOLEAN,
              DrillPart::perJobAlerts,
              "Aggregates each alert over the hosts of its job, so that it names none.")
          .field(
              "debrief",
              PROSE,
              DrillPart::debrief,
              "Lessons for every cause, shown after the drill.")
          .with(CAUSES)
          .field(
              "detection",
              Scalars.BOOLEAN,
              DrillPart::detection,
              "Lists the drill as a detection exercise: every fault heals alone.")
          .field(
              "noise",
              Scalars.BOOLEAN,
              DrillPart::noise,
              "With a level, adds decoys, unrelated warnings, harmless deploys and a day of history.")
          .field(
              "rules",
              PATHS,
              DrillPart::rules,
              "Alert rule files or directories. Like the next keys, it is relative to this file and replaces the files of the course.")
          .field("routing", PATH, DrillPart::routing, "Alertmanager configuration.")
          .field("profile", PATH, DrillPart::profile, "Monitoring profile.")
          .field(
              "runbooks",
              PATHS,
              DrillPart::runbooks,
              "Runbook files or directories, in YAML or Markdown.")
          .field(
              "dashboards", PATHS, DrillPart::dashboards, "Grafana dashboard files or directories.")
          .field(
              "responder",
              PATH,
              DrillPart::responder,
              "Reference responder (default: the `.sh` file of the same name).")
          .field(
              "exam",
              Scalars.BOOLEAN,
              DrillPart::exam,
              "From model 5, scores it like a course drill, with limits of 2, 5 and 10 minutes for detection.")
          .field(
              "beacons",
              Scalars.BOOLEAN,
              DrillPart::beacons,
              "From model 5, `false` turns off `store.beacons` in a drill, so that mixed versions last until they are repaired.")
          .unique(CAUSES, Cause::name, "duplicate cause \"%s\"; names must be unique")
          .makeRecord();

  private DrillTable() {}
}
