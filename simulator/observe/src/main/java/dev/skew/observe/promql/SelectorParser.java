package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Shift;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlToken.Kind;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** Parses selectors and their suffixes: a range, {@code offset} and {@code @}. */
final class SelectorParser {

  private static final String MATCHING = "label matching";
  private static final double MAX_MILLIS = 9.2e18;

  private final TokenReader in;
  private final Mode mode;

  SelectorParser(TokenReader in, Mode mode) {
    this.in = in;
    this.mode = mode;
  }

  /** Parses a selector after its name, or from its brace if the name is null. */
  VectorSelector vector(@Nullable PromqlToken name) {
    Span start = name == null ? in.peek().span() : name.span();
    String metric = name == null ? "" : name.text();
    List<LabelMatcher> matchers = new ArrayList<>();
    Span end = start;
    if (in.at("{")) {
      in.take();
      end = matchers(matchers);
    }
    return new VectorSelector(metric, matchers, Shift.NONE, start.to(end));
  }

  private Span matchers(List<LabelMatcher> into) {
    while (!in.at("}")) {
      into.add(matcher());
      if (!in.at("}") && !in.takeIf(",")) {
        throw in.unexpected(MATCHING, "\",\" or \"}\"");
      }
    }
    return in.take().span();
  }

  private LabelMatcher matcher() {
    PromqlToken name = in.peek();
    boolean isQuoted = name.kind() == Kind.STRING && mode == Mode.V3;
    if (name.kind() != Kind.IDENTIFIER && !isQuoted) {
      throw in.unexpected(MATCHING, "identifier or \"}\"");
    }
    in.take();
    if (isQuoted && (in.at(",") || in.at("}"))) {
      return LabelMatcher.equal(Labels.NAME, name.text());
    }
    LabelMatcher.Kind kind = comparison();
    if (in.peek().kind() != Kind.STRING) {
      throw in.unexpected(MATCHING, "string");
    }
    PromqlToken value = in.take();
    try {
      return LabelMatcher.of(kind, name.text(), value.text(), mode == Mode.V3);
    } catch (IllegalArgumentException e) {
      throw in.error(name.span(), String.valueOf(e.getMessage()));
    }
  }

  private LabelMatcher.Kind comparison() {
    PromqlToken next = in.peek();
    if (next.kind() == Kind.PUNCTUATION || next.kind() == Kind.OPERATOR) {
      for (LabelMatcher.Kind each : LabelMatcher.Kind.values()) {
        if (each.operator().equals(next.text())) {
          in.take();
          return each;
        }
      }
    }
    throw in.unexpected(MATCHING, "label matching operator");
  }

  /** Parses all suffixes of an expression. */
  Expr suffixes(Expr expression) {
    Expr result = expression;
    while (true) {
      PromqlToken next = in.peek();
      if (next.isPunctuation("[")) {
        result = range(result);
      } else if (next.isKeyword("offset")) {
        result = offset(result);
      } else if (next.is(Kind.OPERATOR, "@")) {
        result = atModifier(result);
      } else {
        return result;
      }
    }
  }

  private Expr range(Expr target) {
    PromqlToken bracket = in.take();
    long rangeMillis = positiveDuration("duration");
    if (in.takeIf(":")) {
      long stepMillis = in.at("]") ? 0 : positiveDuration("duration or \"]\"");
      PromqlToken end = in.expect("]", "subquery selector", "\"]\"");
      return new Subquery(
          target, rangeMillis, stepMillis, Shift.NONE, target.span().to(end.span()));
    }
    PromqlToken end = in.expect("]", "subquery or range", "\":\" or \"]\"");
    if (!(target instanceof VectorSelector selector)) {
      throw in.error(bracket.start(), "ranges only allowed for vector selectors");
    }
    if (selector.shift().offsetMillis() != 0) {
      throw in.error(bracket.start(), "no offset modifiers allowed before range");
    }
    // As in Prometheus, @ start() and @ end() may precede the range.
    if (selector.shift().at() instanceof Shift.Instant) {
      throw in.error(bracket.start(), "no @ modifiers allowed before range");
    }
    return new MatrixSelector(selector, rangeMillis, target.span().to(end.span()));
  }

  private Expr offset(Expr target) {
    in.take();
    PromqlToken sign = in.peek();
    boolean isSigned = sign.is(Kind.OPERATOR, "-") || sign.is(Kind.OPERATOR, "+");
    if (isSigned) {
      in.take();
    }
    long millis = duration("offset", "duration");
    Shift shift = shiftOf(target);
    if (shift == null) {
      throw in.error(target.span(), misplaced("offset modifier"));
    }
    if (shift.offsetMillis() != 0) {
      throw in.error(target.span(), "offset may not be set multiple times");
    }
    boolean isNegative = sign.is(Kind.OPERATOR, "-");
    return shifted(target, new Shift(isNegative ? -millis : millis, shift.at()));
  }

  private Expr atModifier(Expr target) {
    in.take();
    Shift.At at = in.peek().kind() == Kind.KEYWORD ? bound() : instant(target.span());
    Shift shift = shiftOf(target);
    if (shift == null) {
      throw in.error(target.span(), misplaced("@ modifier"));
    }
    if (shift.at() != null) {
      throw in.error(target.span(), "@ <timestamp> may not be set multiple times");
    }
    return shifted(target, new Shift(shift.offsetMillis(), at));
  }

  private Shift.At bound() {
    boolean isStart = in.atKeyword("start");
    if (!isStart && !in.atKeyword("end")) {
      throw in.unexpected("@", "timestamp");
    }
    in.take();
    in.expect("(", "@", "timestamp");
    in.expect(")", "@", "timestamp");
    return isStart ? Shift.Bound.START : Shift.Bound.END;
  }

  private Shift.At instant(Span target) {
    PromqlToken sign = in.peek();
    boolean isNegative = sign.is(Kind.OPERATOR, "-");
    if (isNegative || sign.is(Kind.OPERATOR, "+")) {
      in.take();
    }
    PromqlToken number = in.peek();
    boolean isDuration = number.kind() == Kind.DURATION && mode == Mode.V3;
    if (number.kind() != Kind.NUMBER && !isDuration) {
      throw in.unexpected("@", "timestamp");
    }
    in.take();
    double seconds = valueOf(number);
    double millis = Math.rint(1000 * (isNegative ? -seconds : seconds));
    if (Double.isNaN(millis) || Math.abs(millis) > MAX_MILLIS) {
      throw in.error(
          target,
          "timestamp out of bounds for @ modifier: "
              + Numbers.formatFixed(isNegative ? -seconds : seconds));
    }
    return new Shift.Instant((long) millis);
  }

  private static String misplaced(String modifier) {
    return modifier
        + " must be preceded by an instant vector selector or range vector selector or a subquery";
  }

  private static @Nullable Shift shiftOf(Expr target) {
    if (target instanceof VectorSelector selector) {
      return selector.shift();
    }
    if (target instanceof MatrixSelector selector) {
      return selector.vector().shift();
    }
    return target instanceof Subquery subquery ? subquery.shift() : null;
  }

  private static Expr shifted(Expr target, Shift shift) {
    if (target instanceof VectorSelector selector) {
      return selector.with(shift);
    }
    if (target instanceof MatrixSelector selector) {
      return new MatrixSelector(
          selector.vector().with(shift), selector.rangeMillis(), selector.span());
    }
    Subquery subquery = (Subquery) target;
    return new Subquery(
        subquery.inner(), subquery.rangeMillis(), subquery.stepMillis(), shift, subquery.span());
  }

  private long positiveDuration(String expected) {
    PromqlToken first = in.peek();
    long millis = duration("subquery selector", expected);
    if (millis <= 0) {
      throw in.error(first.span(), "duration must be greater than 0");
    }
    return millis;
  }

  /** Prometheus 3 also accepts a number of seconds. */
  private long duration(String context, String expected) {
    PromqlToken next = in.peek();
    boolean isNumber = next.kind() == Kind.NUMBER && mode == Mode.V3;
    if (!isNumber && next.kind() != Kind.DURATION) {
      throw in.unexpected(context, expected);
    }
    in.take();
    double seconds = valueOf(next);
    double millis = Math.rint(seconds * 1000);
    if (Double.isNaN(millis) || Math.abs(millis) > MAX_MILLIS) {
      throw in.error(next.span(), "duration out of range");
    }
    return next.kind() == Kind.DURATION ? millis(next) : (long) millis;
  }

  /** Returns the value of a number token, or the seconds of a duration token. */
  double valueOf(PromqlToken token) {
    if (token.kind() == Kind.DURATION) {
      return millis(token) / 1000.0;
    }
    OptionalDouble value = Numbers.parse(token.text(), mode == Mode.V3);
    return value.orElseThrow(
        () ->
            in.error(
                token.span(),
                "error parsing number: strconv.ParseFloat: parsing %s: invalid syntax"
                    .formatted(Quotes.quote(token.text()))));
  }

  private long millis(PromqlToken token) {
    try {
      return Durations.parse(token.text());
    } catch (IllegalArgumentException e) {
      throw in.error(token.span(), String.valueOf(e.getMessage()));
    }
  }
}
