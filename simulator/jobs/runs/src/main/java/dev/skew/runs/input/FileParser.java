package dev.skew.runs.input;

import dev.skew.kernel.text.BadFileException;

/** Parses a file that a user has given. */
public interface FileParser<T> {

  T parse() throws BadFileException;

  /**
   * Runs a parser.
   *
   * @throws BadInputException with all problems of the file
   */
  static <T> T parseInput(FileParser<T> parser) {
    try {
      return parser.parse();
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }
}
