package dev.skew.serve.journal;

import java.sql.SQLException;

/** A statement failed while the server was running. The message is for the user. */
public final class JournalUnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1;

  JournalUnavailableException(SQLException cause) {
    super("the journal is unavailable; try again later", cause);
  }
}
