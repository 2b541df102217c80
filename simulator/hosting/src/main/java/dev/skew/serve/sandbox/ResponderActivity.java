package dev.skew.serve.sandbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.DrillInputException;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.runbook.Tick;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.room.Message;
import dev.skew.training.room.Room;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored activity of a sandbox's responders.
 *
 * @param silences the silences of a frozen model, in order of creation; other runs have commands
 *     for them
 * @param acknowledged the acknowledgments by alert fingerprint
 * @param sayings claims and hint requests, in time order
 * @param ticks runbook steps completed manually, in time order
 * @param lines the command lines of a drill; snapshots of the first release have none
 * @param shells absent from snapshots before journal version 4
 * @param remarks absent from snapshots before journal version 5
 * @param lesson null unless a learner has made progress in a lesson
 * @param team absent from snapshots before journal version 6
 */
public record ResponderActivity(
    List<StoredSilence> silences,
    Map<String, Acknowledgement> acknowledged,
    List<ClaimOrHint> sayings,
    List<Tick> ticks,
    List<Line> lines,
    StoredShells shells,
    List<Remark> remarks,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable LessonState lesson,
    StoredRoom team) {

  /** With {@link #MAX_LINE_LENGTH}, keeps the lines below two million characters. */
  private static final int MAX_LINES = 3_000;

  private static final int MAX_LINES_PER_PERSON = 500;

  private static final int MAX_LINE_LENGTH = 500;

  static final ResponderActivity NONE =
      new ResponderActivity(
          List.of(),
          Map.of(),
          List.of(),
          List.of(),
          List.of(),
          StoredShells.NONE,
          List.of(),
          null,
          StoredRoom.NONE);

  public ResponderActivity {
    silences = List.copyOf(silences);
    acknowledged = new TreeMap<>(acknowledged);
    sayings = List.copyOf(sayings);
    ticks = List.copyOf(ticks);
    lines = lines == null ? List.of() : List.copyOf(lines);
    shells = shells == null ? StoredShells.NONE : shells;
    remarks = remarks == null ? List.of() : List.copyOf(remarks);
    team = team == null ? StoredRoom.NONE : team;
  }

  public Room room() {
    return team.room();
  }

  List<RunSilence> runSilences() {
    return silences.stream().map(StoredSilence::toRunSilence).toList();
  }

  /** A command line, kept for the debrief. */
  public record Line(long atNanos, String who, String text) {

    public static Line of(long atNanos, String who, String typed) {
      return new Line(atNanos, who, shortened(typed));
    }

    /** A line as it is stored. */
    public static String shortened(String typed) {
      String text = typed.strip();
      return text.codePointCount(0, text.length()) <= MAX_LINE_LENGTH
          ? text
          : text.substring(0, text.offsetByCodePoints(0, MAX_LINE_LENGTH)) + "…";
    }
  }

  /** The parsed claims, without hint requests. */
  public List<Claim> claims(Scenario scenario) {
    ClaimReader reader = new ClaimReader(scenario);
    List<Claim> claims = new ArrayList<>();
    for (ClaimOrHint each : sayings) {
      try {
        if (!each.claim().isEmpty()) {
          claims.add(reader.read(each.who(), each.atNanos(), each.claim()));
        }
      } catch (DrillInputException e) {
        throw new IllegalStateException("a stored claim is invalid: " + e.getMessage(), e);
      }
    }
    return claims;
  }

  /** Who has typed, claimed, posted or written. Skipping to the end does not count. */
  public List<String> authors() {
    return Stream.of(
            lines.stream().map(Line::who),
            sayings.stream().map(ClaimOrHint::who),
            remarks.stream().map(Remark::who),
            room().messages().stream()
                .filter(
                    each ->
                        each.kind() != Message.Kind.FINISHED
                            && each.kind() != Message.Kind.FINISH_CANCELED)
                .map(Message::who))
        .flatMap(names -> names)
        .distinct()
        .toList();
  }

  /** The number of entries that a score lists. */
  public int entryCount() {
    return sayings.size() + remarks.size();
  }

  public boolean hasRoomForLinesOf(String who) {
    return lines.size() < MAX_LINES
        && lines.stream().filter(each -> each.who().equals(who)).count() < MAX_LINES_PER_PERSON;
  }

  /**
   * A {@link RunSilence} as the journal of a frozen model stores it.
   *
   * @param untilNanos when it expires or was ended
   * @param by the author
   * @param why the comment
   */
  public record StoredSilence(
      String id,
      List<Matcher> matchers,
      long fromNanos,
      long untilNanos,
      String by,
      String why,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> annotations) {

    /** The journal omits empty annotations. */
    public StoredSilence {
      matchers = List.copyOf(matchers);
      annotations =
          annotations == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(annotations));
    }

    private StoredSilence endedAt(long atNanos) {
      return new StoredSilence(id, matchers, fromNanos, atNanos, by, why, annotations);
    }

    static StoredSilence of(RunSilence silence) {
      return new StoredSilence(
          silence.id(),
          silence.matchers().stream().map(Matcher::of).toList(),
          silence.fromNanos(),
          silence.untilNanos(),
          silence.author(),
          silence.comment(),
          silence.annotations());
    }

    RunSilence toRunSilence() {
      List<LabelMatcher> compiled = matchers.stream().map(Matcher::toLabelMatcher).toList();
      return new RunSilence(id, compiled, fromNanos, untilNanos, by, why, annotations);
    }

    /** Converts it to Unix time, given the start of the run. */
    public Silence toSilence(long startMillis) {
      return new Silence(
          matchers.stream().map(Matcher::toLabelMatcher).toList(),
          startMillis + fromNanos / 1_000_000,
          startMillis + untilNanos / 1_000_000);
    }
  }

  /** A label matcher in the form of the Alertmanager API. */
  public record Matcher(String name, String value, boolean isRegex, boolean isEqual) {

    public static Matcher of(LabelMatcher matcher) {
      LabelMatcher.Kind kind = matcher.kind();
      boolean isRegex = kind == LabelMatcher.Kind.MATCH || kind == LabelMatcher.Kind.NO_MATCH;
      return new Matcher(matcher.name(), matcher.value(), isRegex, !matcher.isNegated());
    }

    /**
     * Compiles this matcher.
     *
     * @throws IllegalArgumentException if the regular expression is invalid
     */
    public LabelMatcher toLabelMatcher() {
      LabelMatcher.Kind kind =
          isRegex
              ? (isEqual ? LabelMatcher.Kind.MATCH : LabelMatcher.Kind.NO_MATCH)
              : (isEqual ? LabelMatcher.Kind.EQUAL : LabelMatcher.Kind.NOT_EQUAL);
      return LabelMatcher.of(kind, name, value);
    }
  }

  public record Acknowledgement(long atNanos, String by) {}

  /** Adds a silence, or replaces the one with its ID. */
  ResponderActivity with(StoredSilence silence) {
    List<StoredSilence> all = new ArrayList<>(silences);
    all.replaceAll(each -> each.id().equals(silence.id()) ? silence : each);
    if (!all.contains(silence)) {
      all.add(silence);
    }
    return new ResponderActivity(
        all, acknowledged, sayings, ticks, lines, shells, remarks, lesson, team);
  }

  ResponderActivity withSilenceEnded(String id, long atNanos) {
    return silences.stream()
        .filter(each -> each.id().equals(id) && each.untilNanos() > atNanos)
        .findFirst()
        .map(each -> with(each.endedAt(atNanos)))
        .orElse(this);
  }

  ResponderActivity with(String fingerprint, Acknowledgement acknowledgement) {
    Map<String, Acknowledgement> all = new TreeMap<>(acknowledged);
    all.putIfAbsent(fingerprint, acknowledgement);
    return new ResponderActivity(
        silences, all, sayings, ticks, lines, shells, remarks, lesson, team);
  }

  ResponderActivity with(ClaimOrHint entry) {
    List<ClaimOrHint> all = append(sayings, entry);
    return new ResponderActivity(
        silences, acknowledged, all, ticks, lines, shells, remarks, lesson, team);
  }

  ResponderActivity with(Remark remark) {
    List<Remark> all = append(remarks, remark);
    return new ResponderActivity(
        silences, acknowledged, sayings, ticks, lines, shells, all, lesson, team);
  }

  ResponderActivity with(Tick tick) {
    return new ResponderActivity(
        silences, acknowledged, sayings, append(ticks, tick), lines, shells, remarks, lesson, team);
  }

  ResponderActivity with(Line line) {
    return new ResponderActivity(
        silences, acknowledged, sayings, ticks, append(lines, line), shells, remarks, lesson, team);
  }

  ResponderActivity with(StoredShells changed) {
    return new ResponderActivity(
        silences, acknowledged, sayings, ticks, lines, changed, remarks, lesson, team);
  }

  ResponderActivity with(LessonState changed) {
    return new ResponderActivity(
        silences, acknowledged, sayings, ticks, lines, shells, remarks, changed, team);
  }

  ResponderActivity with(StoredRoom changed) {
    return new ResponderActivity(
        silences, acknowledged, sayings, ticks, lines, shells, remarks, lesson, changed);
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
