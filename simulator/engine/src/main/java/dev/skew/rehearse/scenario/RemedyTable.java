package dev.skew.rehearse.scenario;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.grammar.FaultGrammar.LineContext;
import java.time.Duration;

/** The fields of an auto-remediation. */
final class RemedyTable {

  private static final Duration MAX_DELAY = Duration.ofHours(1);

  /** The raw fields. */
  private record Parts(String alert, String fault, Duration after, String comment) {}

  private static final Parts TEMPLATE = new Parts("", "", Duration.ZERO, "");

  private static final Field<Parts, String> FAULT =
      Field.required("fault", CommandField.COMMAND, Parts::fault, "Command to run.");

  private static final ObjectShape<Parts> PARTS =
      ObjectShape.of("remedy", TEMPLATE, "An auto-remediation: a command triggered by an alert.")
          .required(
              "alert",
              Scalars.text(200),
              Parts::alert,
              "Alert that triggers the command each time it starts firing: a built-in one, or else one"
                  + " of the rules of the run. Overlapping firings count once.")
          .with(FAULT)
          .field(
              "after",
              Scalars.duration(Duration.ZERO, MAX_DELAY),
              Parts::after,
              "Delay between the alert and the command.")
          .field("comment", Scalars.text(1_000), Parts::comment, "Free-form note.")
          .check(
              values -> CommandField.check(values, FAULT, values.get(FAULT), LineContext.EMPTY),
              FAULT)
          .makeRecord();

  static final Shape<Remedy> REMEDY = new MappedShape<>(PARTS, RemedyTable::remedy);

  private RemedyTable() {}

  private static Remedy remedy(Parts parts) {
    FaultScript action = CommandField.parsed(parts.fault(), LineContext.EMPTY);
    return new Remedy(parts.alert(), parts.after(), action, parts.comment());
  }
}
