package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a user says about a draft, which outranks all evidence: {@code NAME=KIND}, {@code
 * CALLER:CALLEE=USE}, {@code users=RATE}, {@code zones=COUNT}, {@code NAME.replicas=COUNT}, {@code
 * env=NAME}, and the answers to the questions of a map. Each can end in a {@code #} and a {@link
 * Citation}.
 */
public final class Corrections {

  private static final String USERS = "users";
  private static final String ZONES = "zones";
  private static final String ENVIRONMENT = "env";
  private static final String REPLICAS = ".replicas";
  private static final String SUBJECT = ComponentNames.FORM + "(:" + ComponentNames.FORM + ")?";
  private static final String NOT_ZERO = "(?=.*[1-9])";
  private static final String PERCENTAGE = "100%|" + NOT_ZERO + "\\d{1,2}(\\.\\d{1,3})?%";
  private static final String RATE = NOT_ZERO + "\\d{1,6}(\\.\\d{1,3})?/s";
  private static final String DEPLOYMENT = ".{0,500}(/.{0,500}|\\.ya?ml)";
  private static final int MAX_LINES = 1_000;
  private static final int MAX_QUOTED_LENGTH = 200;

  /** What a component is. */
  enum Kind {
    APPLICATION,
    /** An application that users call. */
    ENTRY,
    /** An application that works on a schedule, without being called. */
    JOB,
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
  record Name(String name, Kind kind, Optional<Product> product, Citation citation)
      implements Correction {}

  /** A correction of a call. Only the use {@code SHARE} has a share, from 0 to 1. */
  record Call(String from, String to, Use use, OptionalDouble share, Citation citation)
      implements Correction {}

  private record Rate(double perSecond) implements Correction {}

  private record ZoneCount(int zones) implements Correction {}

  private record Answer(SettingValue value) implements Correction {}

  /** The number of instances of a component. */
  record Replicas(String name, int count) implements Correction {}

  private record Environment(String name) implements Correction {}

  private record OfMonitoring(MonitoringCorrection value) implements Correction {}

  /**
   * A correction as the user has stated it.
   *
   * @param statement the statement, without its citation, such as {@code web:stock=optional}
   */
  public record Stated(String statement, Citation citation) {
    /** What it is about, such as {@code web:stock}. */
    public String subject() {
      return statement.substring(0, statement.indexOf('='));
    }

    public String text() {
      return citation.isEmpty() ? statement : statement + " # " + citation.text();
    }
  }

  private record Line(String key, Stated stated, Correction correction) {}

  private final List<Line> held = new ArrayList<>();
  private final ComponentNames names;

  private Corrections(ComponentNames names) {
    this.names = names;
  }

  /**
   * Reads corrections. A later one replaces an earlier one of the same subject, and one without a
   * value withdraws it.
   *
   * @throws InitException for each that is invalid
   */
  public static Corrections parse(List<String> lines) {
    return parse(lines, ComponentNames.NONE);
  }

  /** Reads corrections with the names of a draft, by which {@link #keyOf} compares subjects. */
  public static Corrections parse(List<String> lines, ComponentNames names) {
    if (lines.size() > MAX_LINES) {
      throw new InitException(
          "more than %d corrections; edit the scenario instead".formatted(MAX_LINES));
    }
    Corrections all = new Corrections(names);
    List<String> problems = new ArrayList<>();
    for (String line : lines) {
      try {
        all.add(line);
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

  /**
   * Adds later corrections. Each also replaces those so far that have another name for its subject.
   * The lines that remain mean the same as if they had been given at once.
   */
  public Corrections followedBy(List<String> added) {
    List<String> kept = new ArrayList<>();
    for (Line earlier : held) {
      if (added.stream().noneMatch(each -> replacesByAlias(each, earlier))) {
        kept.add(earlier.stated.text());
      }
    }
    kept.addAll(added);
    return parse(kept, names);
  }

  private boolean replacesByAlias(String line, Line earlier) {
    String key = keyOf(line);
    if (!key.equals(keyOf(earlier.stated.statement()))) {
      return false;
    }
    String spelled = keyOf(line, ComponentNames.NONE);
    if (spelled.equals(earlier.key)) {
      return false; // parsing them in order settles it
    }
    Optional<Correction> later = parse(List.of(line)).ofType(Correction.class).findFirst();
    if (earlier.correction instanceof Name first) {
      boolean isOfWhole = spelled.equals(key);
      return later.isEmpty()
          ? isOfWhole || earlier.key.equals(key)
          : later.get() instanceof Name second && !concernTwoParts(first, second, isOfWhole);
    }
    return later.isEmpty() || !holdTogether(earlier.correction, later.get());
  }

  /**
   * One component of a draft can stand for several of the inputs, such as replicas, or a database
   * and its pooler. Each of these can be left out, or be a product of its own.
   *
   * @param isOfWhole whether the second has the name that the draft gives the component
   */
  private static boolean concernTwoParts(Name first, Name second, boolean isOfWhole) {
    Optional<String> system = first.product.map(Product::system);
    if (first.kind == Kind.NONE
        || (system.isPresent() && system.equals(second.product.map(Product::system)))) {
      return true;
    }
    return !isOfWhole
        && (second.kind == Kind.NONE || first.kind == Kind.PRODUCT || second.kind == Kind.PRODUCT);
  }

  private void add(String line) {
    String text = statementOf(line);
    int equals = text.indexOf('=');
    if (equals < 0) {
      throw new InitException("expected NAME=KIND, CALLER:CALLEE=USE, users=RATE or zones=COUNT");
    }
    String subject = text.substring(0, equals);
    String value = text.substring(equals + 1);
    if (!subject.matches(SUBJECT) && !MonitoringCorrection.hasPrefix(subject)) {
      throw new InitException(
          "expected a name as your files or the draft have it, or two of them with a colon between");
    }
    String key = keyOf(line, ComponentNames.NONE);
    if (value.isEmpty()) {
      held.removeIf(each -> each.key.equals(key));
      return;
    }
    Citation citation = Citation.parse(line.replaceFirst("^[^#]*#?", ""));
    Correction correction;
    if (MonitoringCorrection.isSubject(subject)) {
      correction = new OfMonitoring(MonitoringCorrection.parse(subject, value, citation));
    } else if (SettingValue.isMeantBy(text)) {
      correction = readAnswer(text);
    } else {
      correction = read(subject, value, citation);
    }
    // Corrections can overlap, so the latest one must come last.
    held.removeIf(each -> each.key.equals(key) && !holdTogether(each.correction, correction));
    held.add(new Line(key, new Stated(text, citation), correction));
  }

  /** The share of a call and the need for it are separate facts. */
  private static boolean holdTogether(Correction earlier, Correction later) {
    return earlier instanceof Call first
        && later instanceof Call second
        && first.use != Use.NONE
        && second.use != Use.NONE
        && first.share.isPresent() != second.share.isPresent();
  }

  private static String statementOf(String line) {
    return line.toLowerCase(Locale.ROOT).replaceAll("(?s)#.*|\\s", "");
  }

  /** The same text for all lines about one subject, however they spell its names. */
  public String keyOf(String line) {
    return keyOf(line, names);
  }

  private static String keyOf(String line, ComponentNames names) {
    String subject = statementOf(line).replaceFirst("=.*", "");
    if (MonitoringCorrection.hasPrefix(subject)) {
      return subject;
    }
    int end = isSetting(subject) ? subject.lastIndexOf('.') : subject.length();
    return Stream.of(subject.substring(0, end).split(":", -1))
        .map(names::resolve)
        .collect(Collectors.joining(":", "", subject.substring(end)));
  }

  private static boolean isSetting(String subject) {
    return SettingValue.isMeantBy(subject)
        || subject.endsWith(REPLICAS)
        || MonitoringCorrection.isSubject(subject);
  }

  /** Whether a correction can name a component by this text. */
  static boolean isName(String text) {
    return text.matches(ComponentNames.FORM) && !isSetting(text.toLowerCase(Locale.ROOT));
  }

  private static Answer readAnswer(String text) {
    try {
      return new Answer(SettingValue.parse(text));
    } catch (IllegalArgumentException e) {
      throw new InitException(String.valueOf(e.getMessage()));
    }
  }

  private static Correction read(String subject, String value, Citation citation) {
    if (subject.endsWith(REPLICAS)) {
      return readReplicas(subject.substring(0, subject.lastIndexOf('.')), value);
    }
    if (subject.equals(USERS) && value.matches(RATE)) {
      return new Rate(Double.parseDouble(value.replace("/s", "")));
    }
    if (subject.equals(ZONES) && value.matches("[1-9]")) {
      return new ZoneCount(Integer.parseInt(value));
    }
    if (subject.equals(ENVIRONMENT)
        && (value.matches(ComponentNames.FORM) || value.matches(DEPLOYMENT))
        && !kinds().contains(value)) {
      return new Environment(value);
    }
    int colon = subject.indexOf(':');
    try {
      return colon < 0
          ? readName(subject, value, citation)
          : readCall(subject.substring(0, colon), subject.substring(colon + 1), value, citation);
    } catch (InitException e) {
      // A name can have a dot, but with such a value the dot more likely precedes a setting.
      if (subject.contains(".")) {
        return readAnswer(subject + "=" + value);
      }
      throw e;
    }
  }

  private static Replicas readReplicas(String name, String value) {
    if (name.contains(":") || !value.matches("[1-9]\\d?|100")) {
      throw new InitException("expected NAME.replicas with a number from 1 to 100");
    }
    return new Replicas(name, Integer.parseInt(value));
  }

  private static Call readCall(String from, String to, String value, Citation citation) {
    if (value.matches(PERCENTAGE)) {
      double share = Double.parseDouble(value.replace("%", "")) / 100;
      return new Call(from, to, Use.SHARE, OptionalDouble.of(share), citation);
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
    return new Call(from, to, use, OptionalDouble.empty(), citation);
  }

  private static Name readName(String name, String value, Citation citation) {
    Kind kind =
        switch (value) {
          case "application" -> Kind.APPLICATION;
          case "entry" -> Kind.ENTRY;
          case "job" -> Kind.JOB;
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
    return new Name(name, kind, product, citation);
  }

  /** The values of {@code NAME=KIND}. */
  public static List<String> kinds() {
    return Stream.concat(
            Stream.of("application", "entry", "job", "external", "none"),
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
    return stated().stream().map(Stated::text).toList();
  }

  public List<Stated> stated() {
    return held.stream().map(Line::stated).toList();
  }

  /** The answers to the questions of a map, as they were stated. */
  public List<Stated> statedAnswers() {
    return held.stream()
        .filter(each -> each.correction instanceof Answer)
        .map(Line::stated)
        .toList();
  }

  public Optional<String> environment() {
    return ofType(Environment.class).map(Environment::name).findFirst();
  }

  <T extends MonitoringCorrection> List<T> ofMonitoring(Class<T> type) {
    return ofType(OfMonitoring.class)
        .map(OfMonitoring::value)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  List<Replicas> replicas() {
    return ofType(Replicas.class).toList();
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

  /** The answers, and among them what the corrections of calls say about being optional. */
  List<SettingValue> settings() {
    return held.stream().flatMap(each -> settingOf(each.correction).stream()).toList();
  }

  private static Optional<SettingValue> settingOf(Correction correction) {
    if (correction instanceof Call call && (call.use == Use.REQUIRED || call.use == Use.OPTIONAL)) {
      SettingName name = new SettingName(call.from, call.to, Aspect.OPTIONAL);
      return Optional.of(new SettingValue(name, Boolean.toString(call.use == Use.OPTIONAL)));
    }
    return correction instanceof Answer answer ? Optional.of(answer.value) : Optional.empty();
  }

  /** What the user says that the component of exactly this name is. */
  Optional<Kind> kindOf(String name) {
    return ofType(Name.class)
        .filter(each -> ComponentNames.plain(each.name).equals(ComponentNames.plain(name)))
        .map(Name::kind)
        .findFirst();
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
    return held.stream().map(Line::correction).filter(type::isInstance).map(type::cast);
  }
}
