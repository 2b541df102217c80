package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * What a user says about a draft, which outranks all evidence: {@code NAME=KIND}, {@code
 * CALLER:CALLEE=USE}, {@code users=RATE}, {@code zones=COUNT}, and the answers to the questions of
 * a map.
 */
public final class Corrections {

  private static final String USERS = "users";
  private static final String ZONES = "zones";
  private static final String NAME = "[a-z][a-z0-9-]{0,62}";
  private static final String NOT_ZERO = "(?=.*[1-9])";
  private static final String PERCENTAGE = "100%|" + NOT_ZERO + "\\d{1,2}(\\.\\d{1,3})?%";
  private static final String RATE = NOT_ZERO + "\\d{1,6}(\\.\\d{1,3})?/s";
  private static final int MAX_LINES = 1_000;
  private static final int MAX_QUOTED_LENGTH = 200;

  /** What a component is. */
  enum Kind {
    APPLICATION,
    /** An application that users call. */
    ENTRY,
    /** A service of another organization. */
    EXTERNAL,
    /** It is left out. */
    NONE,
    PRODUCT
  }

  /** How a caller uses a callee. */
  enum Use {
    REQUIRED,
    OPTIONAL,
    NONE,
    /** A stated share of the requests make the call. */
    SHARE
  }

  private sealed interface Correction {}

  /** A correction of a component. Only the kind {@code PRODUCT} has a product. */
  record Name(String name, Kind kind, Optional<Product> product) implements Correction {}

  /** A correction of a call. Only the use {@code SHARE} has a share, from 0 to 1. */
  record Call(String from, String to, Use use, OptionalDouble share) implements Correction {}

  private record Rate(double perSecond) implements Correction {}

  private record ZoneCount(int zones) implements Correction {}

  private record Answer(SettingValue value) implements Correction {}

  private record Line(String text, Correction correction) {}

  private final Map<String, Line> bySubject = new LinkedHashMap<>();

  private Corrections() {}

  /**
   * Reads corrections. A later one replaces an earlier one of the same subject, and one without a
   * value withdraws it.
   *
   * @throws InitException for each that is invalid
   */
  public static Corrections parse(List<String> lines) {
    if (lines.size() > MAX_LINES) {
      throw new InitException(
          "more than %d corrections; edit the scenario instead".formatted(MAX_LINES));
    }
    Corrections all = new Corrections();
    List<String> problems = new ArrayList<>();
    for (String line : lines) {
      try {
        all.add(line.toLowerCase(Locale.ROOT).replaceAll("\\s", ""));
      } catch (InitException e) {
        problems.add(
            "the correction '%s' is invalid; %s"
                .formatted(YamlWriter.oneLine(line, MAX_QUOTED_LENGTH), e.getMessage()));
      }
    }
    if (!problems.isEmpty()) {
      throw new InitException(problems);
    }
    return all;
  }

  private void add(String text) {
    int equals = text.indexOf('=');
    if (equals < 0) {
      throw new InitException("expected NAME=KIND, CALLER:CALLEE=USE, users=RATE or zones=COUNT");
    }
    String subject = text.substring(0, equals);
    String value = text.substring(equals + 1);
    if (!subject.matches(NAME + "(:" + NAME + ")?(\\.\\w*)?")) {
      throw new InitException(
          "expected a name as the draft has it, or two of them with a colon between");
    }
    if (value.isEmpty()) {
      bySubject.remove(subject);
    } else if (SettingValue.isMeantBy(text)) {
      // Answers can overlap, so the latest one must come last.
      bySubject.remove(subject);
      bySubject.put(subject, new Line(text, readAnswer(text)));
    } else {
      bySubject.put(subject, new Line(text, read(subject, value)));
    }
  }

  private static Answer readAnswer(String text) {
    try {
      return new Answer(SettingValue.parse(text));
    } catch (IllegalArgumentException e) {
      throw new InitException(String.valueOf(e.getMessage()));
    }
  }

  private static Correction read(String subject, String value) {
    int colon = subject.indexOf(':');
    if (colon >= 0) {
      return readCall(subject.substring(0, colon), subject.substring(colon + 1), value);
    }
    if (subject.equals(USERS) && value.matches(RATE)) {
      return new Rate(Double.parseDouble(value.replace("/s", "")));
    }
    if (subject.equals(ZONES) && value.matches("[1-9]")) {
      return new ZoneCount(Integer.parseInt(value));
    }
    return readName(subject, value);
  }

  private static Call readCall(String from, String to, String value) {
    if (value.matches(PERCENTAGE)) {
      double share = Double.parseDouble(value.replace("%", "")) / 100;
      return new Call(from, to, Use.SHARE, OptionalDouble.of(share));
    }
    Use use =
        switch (value) {
          case "required" -> Use.REQUIRED;
          case "optional" -> Use.OPTIONAL;
          case "none" -> Use.NONE;
          default ->
              throw new InitException(
                  "expected required, optional, none, or a share of the requests such as 20%");
        };
    return new Call(from, to, use, OptionalDouble.empty());
  }

  private static Name readName(String name, String value) {
    Kind kind =
        switch (value) {
          case "application" -> Kind.APPLICATION;
          case "entry" -> Kind.ENTRY;
          case "external" -> Kind.EXTERNAL;
          case "none" -> Kind.NONE;
          default -> Kind.PRODUCT;
        };
    Optional<Product> product = product(value);
    if (kind == Kind.PRODUCT && product.isEmpty()) {
      String number =
          switch (name) {
            case USERS -> "a rate such as 200/s, or ";
            case ZONES -> "a number from 1 to 9, or ";
            default -> "";
          };
      throw new InitException("expected " + number + "one of " + String.join(", ", kinds()));
    }
    return new Name(name, kind, product);
  }

  static void askAboutUnused(String subject, Notes notes) {
    notes.ask(
        Weights.UNUSED_CORRECTION,
        "Corrections that fit nothing in the draft",
        "--set %s= withdraws one".formatted(subject),
        subject);
  }

  /** What a correction is about, such as {@code web:stock}. */
  public static String subjectOf(String line) {
    return line.toLowerCase(Locale.ROOT).replaceAll("\\s|=.*", "");
  }

  /** The values of {@code NAME=KIND}. */
  public static List<String> kinds() {
    return Stream.concat(
            Stream.of("application", "entry", "external", "none"),
            Products.dataStores().stream().map(each -> each.title().toLowerCase(Locale.ROOT)))
        .toList();
  }

  static Optional<Product> product(String kind) {
    return Products.dataStores().stream()
        .filter(each -> each.title().equalsIgnoreCase(kind))
        .findFirst()
        .or(() -> Products.byScheme(kind));
  }

  /** Each correction that holds, as it is written. */
  public List<String> lines() {
    return bySubject.values().stream().map(Line::text).toList();
  }

  List<Name> names() {
    return ofType(Name.class).toList();
  }

  List<Call> calls() {
    return ofType(Call.class).toList();
  }

  public List<SettingValue> answers() {
    return ofType(Answer.class).map(Answer::value).toList();
  }

  /** The requests per second of all users. */
  Optional<Double> rate() {
    return ofType(Rate.class).map(Rate::perSecond).findFirst();
  }

  /** The number of zones that the system runs in. */
  Optional<Integer> zones() {
    return ofType(ZoneCount.class).map(ZoneCount::zones).findFirst();
  }

  private <T extends Correction> Stream<T> ofType(Class<T> type) {
    return bySubject.values().stream()
        .map(Line::correction)
        .filter(type::isInstance)
        .map(type::cast);
  }
}
