package dev.skew.observe.sql;

/** Thrown when a query fails; the message gives the position, the cause and a suggested fix. */
public final class SqlQueryException extends Exception {

  private static final long serialVersionUID = 1L;

  SqlQueryException(String message) {
    super(message);
  }
}
