package dev.skew.serve.cli.drill;

import dev.skew.runs.result.DisplayText;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The command lines that continue a course.
 *
 * @param directory null for the built-in course, and for that of a server
 * @param serverArgument empty, or the option that names the server, after a space
 */
record CourseCommands(String program, @Nullable Path directory, String serverArgument) {

  String train() {
    return program + " train" + directoryAfter(" ") + serverArgument;
  }

  String train(String drill) {
    return train() + " " + DisplayText.quoted(drill);
  }

  String learn(String lesson) {
    String options = directoryAfter(" --course ") + serverArgument;
    return program + " learn" + options + " " + DisplayText.quoted(lesson);
  }

  private String directoryAfter(String prefix) {
    return directory == null ? "" : prefix + DisplayText.quoted(directory.toString());
  }
}
