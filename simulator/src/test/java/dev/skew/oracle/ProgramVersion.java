package dev.skew.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a real program for its version, so that a recording can name it. */
public final class ProgramVersion {

  /** Skips the numbers in a path, such as {@code /opt/mysql-8.0/bin/mysqld}. */
  private static final Pattern NUMBER = Pattern.compile("(?<=[ v>])\\d+(\\.\\d+)+");

  private ProgramVersion() {}

  /** Returns the first version number that a shell command prints. */
  public static String printedBy(String command, Map<String, String> environment)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", command);
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    Matcher number = NUMBER.matcher(output);
    if (process.waitFor() != 0 || !number.find()) {
      throw new IOException(command + " printed no version:\n" + output);
    }
    return number.group();
  }
}
