package dev.skew.rehearse.incident.impact;

/** The user's answer about an impact cannot be used. The message starts with its topic. */
public final class InvalidAnswerException extends IllegalArgumentException {

  private static final long serialVersionUID = 1;

  private final Topic topic;
  private final String problem;

  public InvalidAnswerException(Topic topic, String problem) {
    super(topic.label() + ": " + problem);
    this.topic = topic;
    this.problem = problem;
  }

  public Topic topic() {
    return topic;
  }

  public String problem() {
    return problem;
  }
}
