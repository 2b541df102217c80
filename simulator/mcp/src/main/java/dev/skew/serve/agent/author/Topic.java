package dev.skew.serve.agent.author;

import dev.skew.kernel.text.Keyword;
import java.util.List;

/**
 * Something that a scenario can name.
 *
 * @param names its name, and then the others by which it can be looked up
 * @param summary what a search shows of it
 * @param help what its exact name shows
 */
record Topic(Kind kind, List<String> names, String summary, String help) {
  /** The catalog of a topic. */
  enum Kind implements Keyword {
    COMMAND,
    KEY,
    MEASURE,
    INVARIANT,
    EVENT,
    ALERT,
    METRIC
  }

  /** A topic that takes one line. */
  static Topic of(Kind kind, String name, String meaning) {
    String line = name + ": " + meaning;
    return new Topic(kind, List.of(name), line, line);
  }

  String name() {
    return names.get(0);
  }
}
