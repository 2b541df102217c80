package dev.skew.house;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares an {@link ApiListing} with the classes on the class path. */
final class ApiCheck {

  /** Flags that can be neither added nor removed. */
  private static final Set<String> FIXED =
      Set.of("class", "interface", "enum", "record", "annotation", "inner", "static");

  /** Flags whose addition is a breaking change. */
  private static final List<String> RESTRICTIONS = List.of("protected", "final", "abstract");

  /** Flags whose removal is a breaking change. */
  private static final List<String> PERMISSIONS = List.of("open", "varargs");

  private static final Pattern OWN_TYPE = Pattern.compile("dev\\.skew[.a-z]*[A-Z][\\w$]*");

  private final List<String> breaks = new ArrayList<>();

  private ApiCheck() {}

  /** Describes each change that stops a program from linking or compiling. */
  static List<String> breaks(List<String> listing) {
    ApiCheck check = new ApiCheck();
    parse(listing).forEach(check::checkType);
    return check.breaks;
  }

  /** The name of each type, and {@code TYPE#ENTRY} for each of its supertypes and members. */
  static Set<String> names(List<String> listing) {
    Set<String> names = new TreeSet<>();
    parse(listing)
        .forEach(
            (type, entries) -> {
              names.add(type.name());
              entries.forEach(entry -> names.add(type.name() + "#" + entry.name()));
            });
    return names;
  }

  /** The public types of Skew that the signatures of a listing use, but that it does not list. */
  static List<String> unlistedTypes(List<String> listing) throws ClassNotFoundException {
    Set<String> seen = names(listing);
    List<String> unlisted = new ArrayList<>();
    Matcher used = OWN_TYPE.matcher(String.join("\n", listing).replace('/', '.'));
    while (used.find()) {
      if (seen.add(used.group()) && ApiType.isVisible(ApiListing.load(used.group()))) {
        unlisted.add(used.group());
      }
    }
    return unlisted;
  }

  private static Map<ApiEntry, List<ApiEntry>> parse(List<String> listing) {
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
    return types;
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
      String location =
          released.name() + (entry.is("supertype") ? " extends " : "#") + entry.name();
      ApiEntry now = current.remove(entry.name());
      if (now == null) {
        breaks.add(location + ": missing");
      } else {
        compare(location, entry, now, released.isOpen());
      }
    }
    if (released.isOpen()) {
      current.values().stream()
          .filter(added -> added.is("abstract"))
          .forEach(
              added -> breaks.add(released.name() + "#" + added.name() + ": new abstract method"));
    }
  }

  private void compare(String location, ApiEntry released, ApiEntry now, boolean overridable) {
    checkSame(location, "kind", released.flagsAmong(FIXED), now.flagsAmong(FIXED));
    checkSame(location, "signature", released.generics(), now.generics());
    // Removing a checked exception is a break too: a catch block for it no longer compiles.
    checkSame(location, "exceptions", released.exceptions(), now.exceptions());
    for (String flag : RESTRICTIONS) {
      boolean matters = overridable || !now.is("method") || flag.equals("protected");
      if (matters && now.is(flag) && !released.is(flag)) {
        breaks.add(location + ": now " + flag);
      }
    }
    for (String flag : PERMISSIONS) {
      if (released.is(flag) && !now.is(flag)) {
        breaks.add(location + ": no longer " + flag);
      }
    }
  }

  private void checkSame(String location, String aspect, String released, String now) {
    if (!released.equals(now)) {
      breaks.add("%s: %s changed from '%s' to '%s'".formatted(location, aspect, released, now));
    }
  }
}
