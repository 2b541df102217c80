package dev.skew.house;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A type, supertype or member in a list of signatures. It is one line of up to four columns.
 *
 * @param name a binary name, followed by the descriptor for a member
 * @param flags the kind and the modifiers
 * @param generics the generic signature, or the value of a constant; empty if there is neither
 * @param exceptions the checked exceptions
 */
record ApiEntry(String name, List<String> flags, String generics, String exceptions) {

  static ApiEntry parse(String line) {
    List<String> columns =
        Stream.concat(Stream.of(line.split(" \\|", -1)), Stream.of("", "", ""))
            .map(String::strip)
            .toList();
    return new ApiEntry(
        columns.get(0), List.of(columns.get(1).split(" ")), columns.get(2), columns.get(3));
  }

  boolean is(String flag) {
    return flags.contains(flag);
  }

  /** Whether a program can extend or implement this type. */
  boolean isOpen() {
    return is("open");
  }

  String flagsAmong(Set<String> wanted) {
    return flags.stream().filter(wanted::contains).collect(Collectors.joining(" "));
  }

  String line() {
    return String.join(" | ", name, String.join(" ", flags), generics, exceptions)
        .replaceAll("[ |]+$", "");
  }
}
