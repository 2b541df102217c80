package dev.skew.serve.cli.input;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.serve.cli.console.BadInputException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The installed catalog, as the command line names it. */
public final class BuiltIns {

  /** The kinds that commands accept, in order of precedence. */
  public static final List<EntryKind> KINDS =
      List.copyOf(EnumSet.range(EntryKind.SCENARIO, EntryKind.TIMELINE));

  private BuiltIns() {}

  public static List<String> labels() {
    return KINDS.stream().map(BuiltIns::label).toList();
  }

  /** Accepts the singular and the plural. An error has the prefix, and suggests a known word. */
public static EntryKind parseKind(String word, String prefix, List<String> known) {
String problem = prefix + "unknown kind " + word + Suggestions.hint(word, known);
return KINDS.stream().filter(kind -> List.of(word, word + "s").contains(label(kind))).findFirst().orElseThrow(() -> new BadInputException(problem));
  }

  private static String label(EntryKind kind) {
    String word = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return word.endsWith("s") ? word : word + "s";
  }

  /** Finds a file by its name or by the last part of it. The first kind with a match wins. */
  public static Optional<Path> find(String name, List<EntryKind> kinds) {
    for (EntryKind kind : kinds) {
      List<Catalog.Entry> matches = Catalog.installed().matching(kind, name);
      if (matches.size() == 1) {
        return Optional.of(Path.of(matches.get(0).location()));
      }
      if (!matches.isEmpty()) {
        throw new BadInputException(
            name
                + ": ambiguous name; use "
                + matches.stream().map(Catalog.Entry::name).collect(Collectors.joining(" or ")));
      }
    }
    return Optional.empty();
  }

  /** The built-in name closest to a mistyped name or to the path of a missing file. */
  public static Optional<String> suggest(String typed, List<EntryKind> kinds) {
    Map<String, String> byLastPart = new TreeMap<>();
    for (EntryKind kind : kinds) {
      Catalog.installed().names(kind).forEach(name -> byLastPart.putIfAbsent(stem(name), name));
    }
    return Suggestions.closest(stem(typed), byLastPart.keySet()).map(byLastPart::get);
  }

  private static String stem(String path) {
    return path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\..*", "");
  }
}
