package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Setting;
import java.util.regex.Pattern;

/** What a program does, judging by the words in its name and its command. */
enum ProgramKind {
  /** Starts jobs at set times. */
  SCHEDULER,
  /** Takes jobs from a queue. */
  WORKER,
  OTHER;

  /** A longer command is a script, whose words can mean anything. */
  private static final int MAX_COMMAND_LENGTH = 500;

  /**
   * An option with its value, as in {@code --workers=4} or {@code --workers 4}. A shell's {@code
   * -c} is excluded, because its value is the command.
   */
  private static final String OPTION = "\\s-(?!c\\s)(\\S*=\\S*|\\S+(\\s+[^-\\s]\\S*)?)";

  private static final String PARENT_DIRECTORIES = "\\S*/";

  /** The parts of a command that do not say what kind of program it runs. */
  private static final Pattern OPTIONS_AND_DIRECTORIES =
      Pattern.compile(OPTION + "|" + PARENT_DIRECTORIES);

  /** A program with words of both kinds, such as {@code celery beat}, is a scheduler. */
  static ProgramKind of(String name, Component component) {
    String words = name + " " + commandWords(component);
    if (Words.SCHEDULER.areIn(words)) {
      return SCHEDULER;
    }
    return Words.WORKER.areIn(words) ? WORKER : OTHER;
  }

  private static String commandWords(Component component) {
    return component.settings().stream()
        .filter(each -> each.origin() == Setting.Origin.ARGUMENTS)
        .map(Setting::value)
        .findFirst()
        .filter(command -> command.length() < MAX_COMMAND_LENGTH)
        .map(command -> OPTIONS_AND_DIRECTORIES.matcher(command).replaceAll(" "))
        .orElse("");
  }
}
