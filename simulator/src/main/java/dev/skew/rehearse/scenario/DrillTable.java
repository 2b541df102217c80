package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.DrillPart.Clue;
import java.util.List;

/** The fields of what makes a scenario a drill. */
final class DrillTable {

  private static final Field<Clue, String> WHERE =
      Field.required("where", Scalars.text(300), Clue::where, "First hint: where to look.");
  private static final Field<Clue, String> WHAT =
      Field.required("what", Scalars.text(300), Clue::what, "Second hint: the type of fault.");

  private static final ObjectShape<Clue> CLUE =
      ObjectShape.of(
              "drill-hint",
              new Clue("", "", ""),
              "Hints for one fault. The third hint, the affected nodes, is generated from the"
                  + " run.")
          .field(
              "fault",
              Scalars.name("a name"),
              Clue::fault,
              "ID of the timeline entry (default: all faults without their own hint).")
          .with(WHERE, WHAT)
          .makeRecord();

  static final ObjectShape<DrillPart> DRILL =
      ObjectShape.of("drill", new DrillPart(List.of()), "Drill settings.")
          .field(
              "hints", Shapes.list(CLUE, 0, 100), DrillPart::hints, "Custom hints for the trainee.")
          .makeRecord();

  private DrillTable() {}
}
