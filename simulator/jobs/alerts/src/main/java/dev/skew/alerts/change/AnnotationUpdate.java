package dev.skew.alerts.change;

import dev.skew.alerts.change.Mention.Cue;
import dev.skew.observe.alert.RuleEditor.Replacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a change of a rule does to the text of one annotation.
 *
 * @param replacements the replacements of the amounts that certainly stand for a changed number, in
 *     text order
 * @param isDoubtful whether another amount may stand for one
 */
record AnnotationUpdate(String before, List<Replacement> replacements, boolean isDoubtful) {
  private static final Pattern MEASURES_TIME =
      Pattern.compile("second|time|minute|hour|day|_ms\\b");

  /** An amount is a number of the rule if each of its units is worth {@code scale}. */
  private record Reading(Mention mention, RuleNumber number, double scale) {}

  static AnnotationUpdate of(String text, List<RuleNumber> numbers) {
    List<Reading> certain = new ArrayList<>();
    boolean isDoubtful = false;
    for (Mention mention : Mention.allIn(text)) {
      List<Reading> readings = readings(mention, numbers);
      if (readings.size() == 1 && isCertain(readings.get(0))) {
        certain.add(readings.get(0));
      } else {
        isDoubtful |=
            readings.stream().anyMatch(each -> each.number.isChanged())
                || (readings.isEmpty() && isDerived(mention, numbers));
      }
    }
    List<Replacement> replacements =
        certain.stream()
            .filter(each -> isOnlyOne(each, certain))
            .flatMap(each -> replacement(each).stream())
            .toList();
    return new AnnotationUpdate(
        text, replacements, isDoubtful || replacements.size() < certain.size());
  }

  String after() {
    StringBuilder text = new StringBuilder(before);
    for (int i = replacements.size() - 1; i >= 0; i--) {
      Replacement each = replacements.get(i);
      text.replace(each.from(), each.to(), each.text());
    }
    return text.toString();
  }

  private static List<Reading> readings(Mention mention, List<RuleNumber> numbers) {
    List<Reading> readings = new ArrayList<>();
    for (RuleNumber number : numbers) {
      for (double scale : scales(mention, number)) {
        if (Constant.areEqual(mention.amount() * scale, number.before())) {
          readings.add(new Reading(mention, number, scale));
        }
      }
    }
    return readings;
  }

  private static List<Double> scales(Mention mention, RuleNumber number) {
    return switch (number.kind()) {
      case CONSTANT ->
          mention.scales().stream().filter(scale -> isPlausible(mention, number, scale)).toList();
      case FOR, WINDOW -> mention.time().map(TimeUnitName::seconds).stream().toList();
      case TERM -> List.of();
    };
  }

  /** "5 minutes" is the 5 of a comparison only if that can count minutes. */
  private static boolean isPlausible(Mention mention, RuleNumber number, double scale) {
    TimeUnitName unit = mention.time().orElse(null);
    if (unit == null || scale != 1 || unit.seconds() <= 1) {
      return true;
    }
    Pattern division = Pattern.compile("/ \\(?(60|3600|86400|604800|24)\\b");
    return number.role().contains(unit.word()) || division.matcher(number.role()).find();
  }

  private static boolean isCertain(Reading reading) {
    RuleNumber number = reading.number;
    Cue cue = reading.mention.cue();
    if (!number.isChanged() || number.after().isEmpty() || cue == Cue.NONE) {
      return false;
    }
    if (number.kind() == RuleNumber.Kind.FOR) {
      return cue != Cue.SPAN;
    }
    return cue == Cue.LIMIT
        || (reading.mention.time().isPresent() && MEASURES_TIME.matcher(number.role()).find());
  }

  /** As "20% left" is of 0.8, "50% more" of 1.5, and "14.4x" of {@code 14.4 * 0.001}. */
  private static boolean isDerived(Mention mention, List<RuleNumber> numbers) {
    for (RuleNumber number : numbers.stream().filter(RuleNumber::isChanged).toList()) {
      boolean isRest =
          mention.isPercent()
              && number.kind() == RuleNumber.Kind.CONSTANT
              && (Constant.areEqual(mention.amount(), Math.abs(100 - number.before()))
                  || Constant.areEqual(mention.amount(), Math.abs(100 - 100 * number.before())));
      boolean isTerm =
          number.kind() == RuleNumber.Kind.TERM
              && mention.scales().stream()
                  .anyMatch(scale -> Constant.areEqual(mention.amount() * scale, number.before()));
      if (isRest || isTerm) {
        return true;
      }
    }
    return false;
  }

  /** In "over 5 errors on over 5 hosts", only one of the two is the threshold. */
  private static boolean isOnlyOne(Reading reading, List<Reading> all) {
    return !reading.mention.unit().isEmpty()
        || all.stream().filter(each -> each.number.equals(reading.number)).count() == 1;
  }

  private static Optional<Replacement> replacement(Reading reading) {
    Mention mention = reading.mention;
    return mention
        .textFor(reading.number.after().orElseThrow() / reading.scale)
        .map(text -> new Replacement(mention.from(), mention.to(), text));
  }
}
