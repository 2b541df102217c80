package dev.skew.system.store;

/** A statement that cannot run. The message is complete, as cqlsh prints it. */
final class CqlException extends Exception {

  private static final long serialVersionUID = 1L;

  private CqlException(String message) {
    super(message);
  }

  static CqlException syntax(String problem) {
    return new CqlException("SyntaxException: " + problem);
  }

  static CqlException invalid(String problem) {
    return new CqlException(
        "InvalidRequest: Error from server: code=2200 [Invalid query] message=\"" + problem + '"');
  }

  static CqlException unsupported(String what) {
    return new CqlException(what + " is not supported in the simulation; see man cqlsh");
  }
}
