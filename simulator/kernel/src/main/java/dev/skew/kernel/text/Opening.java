package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * The first screen of a report: its result, and what to do. Results and steps that do not fit
 * follow under a heading of their own. Fixes that do not fit are counted, since the details have
 * them.
 */
public final class Opening {

  public static final int MAX_LINES = 24;
  public static final String HEADING = "What to do";
  public static final String OVERFLOW_HEADING = "Summary, continued";

  private static final int HEADING_LINES = 2;
  private static final int MAX_STEP_LINES = 11;
  private static final int MAX_FIXES = 4;
  private static final int MAX_LINES_OF_FIX = 3;

  /** A word that would not fit on a line, with the two ends that are kept. */
  private static final Pattern LONG_WORD = Pattern.compile("(?<!\\S)(\\S{30})\\S{17,}(\\S{50})");

  /**
   * Something to do.
   *
   * @param command the command to paste; empty if there is none
   * @param isFix whether the details of the report describe it, so that it can be abridged
   */
  public record Action(String text, String command, boolean isFix) {

    public boolean hasCommand() {
      return !command.isEmpty();
    }

    private List<String> lines(int width) {
      List<String> lines = new ArrayList<>(wrap("  - " + text, width, 4));
      if (isFix && lines.size() > MAX_LINES_OF_FIX) {
        lines.subList(MAX_LINES_OF_FIX - 1, lines.size()).clear();
        lines.add("    ... (in full below)");
      }
      if (hasCommand()) {
        lines.add("    " + ControlCharacters.toSpaces(command));
      }
      return lines;
    }
  }

  /** A sentence of the result. */
  public record Result(String text, Optional<Paint> paint) {
    public boolean isEmphasized() {
      return paint.isPresent();
    }
  }

  private final List<Result> results = new ArrayList<>();
  private final List<Action> actions = new ArrayList<>();

  /** Adds a sentence of the result. */
  public void result(String text) {
    results.add(new Result(text, Optional.empty()));
  }

  public void result(Paint paint, String text) {
    results.add(new Result(text, Optional.of(paint)));
  }

  /** Adds an action that the details describe. The most important one comes first. */
  public void fix(String text) {
    actions.add(new Action(text, "", /* isFix= */ true));
  }

  /** Adds an action that the report names nowhere else. */
  public void step(String text) {
    step(text, "");
  }

  public void step(String text, String command) {
    actions.add(new Action(text, command, /* isFix= */ false));
  }

  public void add(Action action) {
    actions.add(action);
  }

  public boolean hasActions() {
    return !actions.isEmpty();
  }

  /** The sentences of the result, for formats that have no lines. */
  public List<Result> results() {
    return List.copyOf(results);
  }

  /** The steps and the first fixes, for formats that have no lines. */
  public List<Action> actions() {
    return actions(MAX_FIXES);
  }

  private List<Action> actions(int maxFixes) {
    long hidden = actions.stream().filter(Action::isFix).count() - maxFixes;
    List<Action> shown = new ArrayList<>();
    int fixes = 0;
    for (Action each : actions) {
      if (!each.isFix() || fixes < maxFixes) {
        shown.add(each);
      } else if (fixes == maxFixes) {
        shown.add(new Action("See below for " + hidden + " more.", "", /* isFix= */ true));
      }
      fixes += each.isFix() ? 1 : 0;
    }
    return shown;
  }

  /** The text for a file or a pipe. */
  public List<String> lines() {
    return lines(0, (paint, text) -> text);
  }

  /** The text for a terminal with these columns; 0 stands for a file or a pipe. */
  public List<String> lines(int columns, BiFunction<Paint, String, String> painter) {
    int width = LineWrap.width(columns);
    List<Action> late = lateSteps(width);
    int room = hasActions() ? MAX_LINES - HEADING_LINES : MAX_LINES;
    int reserved = height(actionLines(1, late, width));
    List<String> lines = new ArrayList<>();
    List<String> overflow = new ArrayList<>();
    for (Result each : results) {
      List<String> wrapped = wrap(each.text(), width, each.text().startsWith(" ") ? 4 : 2);
      if (height(wrapped) + reserved <= room) {
        room -= height(wrapped);
        wrapped.forEach(
            line -> lines.add(each.paint().map(paint -> painter.apply(paint, line)).orElse(line)));
      } else {
        overflow.addAll(wrapped);
      }
    }
    late.forEach(each -> overflow.addAll(each.lines(width)));

    int fixes = MAX_FIXES;
    while (fixes > 0 && height(actionLines(fixes, late, width)) > room) {
      fixes--;
    }
    addSection(lines, painter.apply(Paint.STRONG, HEADING), actionLines(fixes, late, width));
    addSection(lines, painter.apply(Paint.STRONG, OVERFLOW_HEADING), overflow);
    return lines;
  }

  /** The steps from the first one on that would leave too little room for the result. */
  private List<Action> lateSteps(int width) {
    List<Action> late = new ArrayList<>();
    int used = 0;
    for (Action step : actions.stream().filter(each -> !each.isFix()).toList()) {
      used += height(step.lines(width));
      if (used > MAX_STEP_LINES) {
        late.add(step);
      }
    }
    return late;
  }

  private List<String> actionLines(int maxFixes, List<Action> late, int width) {
    return actions(maxFixes).stream()
        .filter(each -> !late.contains(each))
        .flatMap(each -> each.lines(width).stream())
        .toList();
  }

  private static void addSection(List<String> lines, String heading, List<String> content) {
    if (!content.isEmpty()) {
      lines.addAll(List.of("", heading));
      lines.addAll(content);
    }
  }

  private static List<String> wrap(String text, int width, int indent) {
    return LineWrap.lines(LONG_WORD.matcher(text).replaceAll("$1...$2"), width, indent);
  }

  /** A command is never broken, so it can take several lines of the screen. */
  private static int height(List<String> lines) {
    return lines.stream().mapToInt(line -> 1 + (line.length() - 1) / LineWrap.COLUMNS).sum();
  }
}
