package dev.skew.rehearse.runbook;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A shell line, as the {@code typed} conditions of runbooks see it.
 *
 * @param actions the commands that inspect or change the system
 * @param mentions the commands whose arguments are prose or the name of a topic, such as {@code
 *     runbook stale-secret}
 */
public record TypedLine(String actions, List<String> mentions) {

  private static final String WORD_START = "(?<![\\w-])";
  private static final String WORD_END = "(?![\\w-])";

  public TypedLine {
    actions = TypedText.normalize(actions);
    mentions = mentions.stream().map(TypedText::normalize).toList();
  }

  /**
   * Whether the line has the text of a step's condition.
   *
   * @param stepCommand the command that the step suggests; may be empty
   */
  boolean meets(String condition, String stepCommand) {
    String text = TypedText.normalize(condition);
    String suggested = TypedText.normalize(stepCommand);
    return (actions.contains(text) && has(actions, patternOf(text, suggested)))
        || mentions.stream().anyMatch(each -> isAskedFor(each, text, suggested));
  }

  /** A mention counts only for a step that is about its tool. */
  private static boolean isAskedFor(String mention, String text, String suggested) {
    String tool = firstWord(mention);
    return (tool.equals(firstWord(text)) || tool.equals(firstWord(suggested)))
        && has(mention, Pattern.quote(text) + WORD_END);
  }

  /**
   * The text must start and end a word where it does so in the step's command, so that {@code
   * alarm} is no {@code rm}. A plural counts, and the last of several words can be an abbreviation,
   * as in {@code get deploy}.
   */
  private static String patternOf(String text, String suggested) {
    String literal = Pattern.quote(text);
    boolean startsWord = has(suggested, WORD_START + literal);
    boolean endsWord = text.matches("\\S*\\w") && has(suggested, literal + WORD_END);
    return (startsWord ? WORD_START : "") + literal + (endsWord ? "s?" + WORD_END : "");
  }

  private static boolean has(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).find();
  }

  private static String firstWord(String command) {
    return command.split(" ", 2)[0];
  }
}
