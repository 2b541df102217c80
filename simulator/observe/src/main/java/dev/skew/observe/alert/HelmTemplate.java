package dev.skew.observe.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes Helm templates that were not rendered. */
public final class HelmTemplate {
  static final String RENDER_HINT =
      "this is an unrendered Helm template; run helm template CHART > rules.yaml and use that file";

  private static final Pattern ACTION =
      Pattern.compile(
          "(?m)^\\{\\{|\\{\\{[^{}\\n]{0,200}(?:\\.Values\\.[a-z]|\\.Release\\.|\\.Chart\\.|\\binclude \")");

  private HelmTemplate() {}

  public static boolean isIn(String text) {
    return ACTION.matcher(text).find();
  }

  /** Reports the cause instead of the many syntax errors that follow from it. */
  static void requireRendered(String file, String text) throws BadFileException {
    Matcher action = ACTION.matcher(text);
    if (action.find()) {
      String before = text.substring(0, action.start());
      int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
      Problems problems = new Problems(file);
      problems.add(line, before.length() - before.lastIndexOf('\n'), "", RENDER_HINT);
      problems.throwIfAny();
    }
  }
}
