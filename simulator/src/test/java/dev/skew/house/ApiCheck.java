package dev.skew.house;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares an {@link ApiListing} with the classes on the class path. */
final class ApiCheck {

  /** Flags that can be neither added nor removed. */
  private static final Set<String> FIXED =
      Set.of("class", "interface", "enum", "record", "annotation", "inner", "static");

  /** Flags that take something from a program when they are added. */
  private static final List<String> RESTRICTIONS = List.of("protected", "final", "abstract");

  /** Flags that take something from a program when they are removed. */
  private static final List<String> PERMISSIONS = List.of("open", "varargs");

  private final List<String> breaks = new ArrayList<>();

  private ApiCheck() {}

  /** Describes each change that stops a program from linking or compiling. */
  static List<String> breaks(List<String> listing) {
    Map<ApiEntry, List<ApiEntry>> types = new LinkedHashMap<>();
    List<ApiEntry> entries = new ArrayList<>();
    for (String line : listing) {
      if (line.startsWith(" ")) {
        entries.add(ApiEntry.parse(line));
      } else {
        entries = new ArrayList<>();
        types.put(ApiEntry.parse(line), entries);
      }
    }
    ApiCheck check = new ApiCheck();
    types.forEach(check::checkType);
    return check.breaks;
  }

  private void checkType(ApiEntry released, List<ApiEntry> entries) {
    Class<?> found;
    try {
      found = ApiListing.load(released.name());
    } catch (ClassNotFoundException e) {
      breaks.add(released.name() + ": missing");
      return;
    }
    if (!ApiType.isVisible(found)) {
      breaks.add(released.name() + ": no longer public");
      return;
    }
    ApiType type = new ApiType(found);
    compare(released.name(), released, type.entry(), true);
    checkEntries(released, entries, type);
  }

  private void checkEntries(ApiEntry released, List<ApiEntry> entries, ApiType type) {
    Map<String, ApiEntry> current = new LinkedHashMap<>();
    type.supertypes().forEach(each -> current.put(each.getName(), type.entry(each)));
    type.members().forEach((name, member) -> current.put(name, type.entry(member)));
    for (ApiEntry entry : entries) {
      String place = released.name() + (entry.is("supertype") ? " extends " : "#") + entry.name();
      ApiEntry now = current.remove(entry.name());
      if (now == null) {
        breaks.add(place + ": missing");
      } else {
        compare(place, entry, now, released.isOpen());
      }
    }
    if (released.isOpen()) {
      current.values().stream()
          .filter(added -> added.is("abstract"))
          .forEach(
              added -> breaks.add(released.name() + "#" + added.name() + ": new abstract method"));
    }
  }

  private void compare(String place, ApiEntry released, ApiEntry now, boolean overridable) {
    same(place, "kind", released.flagsAmong(FIXED), now.flagsAmong(FIXED));
    same(place, "signature", released.generics(), now.generics());
    // Removing a checked exception is a break too: a catch block for it no longer compiles.
    same(place, "exceptions", released.exceptions(), now.exceptions());
    for (String flag : RESTRICTIONS) {
      boolean matters = overridable || !now.is("method") || flag.equals("protected");
      if (matters && now.is(flag) && !released.is(flag)) {
        breaks.add(place + ": now " + flag);
      }
    }
    for (String flag : PERMISSIONS) {
      if (released.is(flag) && !now.is(flag)) {
        breaks.add(place + ": no longer " + flag);
      }
    }
  }

  private void same(String place, String what, String released, String now) {
    if (!released.equals(now)) {
      breaks.add("%s: %s changed from '%s' to '%s'".formatted(place, what, released, now));
    }
  }
}
