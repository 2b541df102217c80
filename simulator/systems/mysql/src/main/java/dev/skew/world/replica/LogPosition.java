package dev.skew.world.replica;

/**
 * A position in a binary log.
 *
 * @param file the number of the file, from 1; 0 if the position is unknown
 * @param offset bytes from the start of the file
 */
public record LogPosition(int file, long offset) {

  public static final LogPosition UNKNOWN = new LogPosition(0, 0);

  /** A name such as {@code binlog.000007}; empty if the position is unknown. */
  public String fileName() {
    String number = Integer.toString(file); // a formatter is too slow for every second of a run
    return file == 0 ? "" : "binlog." + "0".repeat(Math.max(0, 6 - number.length())) + number;
  }
}
