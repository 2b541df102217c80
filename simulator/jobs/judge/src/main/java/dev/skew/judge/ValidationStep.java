package dev.skew.judge;

import dev.skew.kernel.text.Opening;

/** The steps of validating alerts, in order. A report names the one that follows its own. */
public enum ValidationStep {
  AUDIT("Next, check in your repository that the alerts can notify someone:", "skew audit"),
  HISTORY("Next, score the rules on your history:", "skew tune RULES --prometheus URL --from 30d"),
  MAP(
      "Next, draft your system in your repository, and see which failures page nobody:",
      "skew init --from . && skew tune");

  private final String text;
  private final String command;

  ValidationStep(String text, String command) {
    this.text = text;
    this.command = command;
  }

  public String text() {
    return text;
  }

  public String command() {
    return command;
  }

  public void addTo(Opening opening) {
    opening.step(text, command);
  }
}
