package dev.skew.serve.cli.console;

import dev.skew.kernel.text.Paint;
import dev.skew.observe.dashboard.DashboardText;
import dev.skew.observe.dashboard.Severity;

/** Colors dashboard text for the console. */
public record ConsoleInk(Console console) implements DashboardText.Styler {

  @Override
  public String title(String text) {
    return console.paint(Paint.STRONG, text);
  }

  @Override
  public String remark(String text) {
    return console.paint(Paint.FAINT, text);
  }

  @Override
  public String severity(Severity severity, String text) {
    return console.paint(paint(severity), text);
  }

  private static Paint paint(Severity severity) {
    return switch (severity) {
      case NONE -> Paint.FAINT;
      case OK -> Paint.GOOD;
      case WARN, ALERT -> Paint.BAD;
      case PAGE -> Paint.WORST;
    };
  }
}
