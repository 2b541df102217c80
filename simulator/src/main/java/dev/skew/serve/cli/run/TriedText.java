package dev.skew.serve.cli.run;

import dev.skew.rehearse.search.SearchResult;
import dev.skew.rehearse.search.Tried;
import dev.skew.rehearse.search.TriedPair;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a search has tried, and what it has not. */
record TriedText(PrintStream out) {

  /** More pairs than these are counted and not named. */
  private static final int NAMED_MAX = 4;

  void write(SearchResult result) {
    List<Tried> tried = result.tried();
    Map<String, List<Tried>> kinds = by(Tried::kind, tried);
    out.println("Coverage by target (failing runs / runs that included the fault)");
    List<String> header = List.of();
    for (Map.Entry<String, List<Tried>> kind : kinds.entrySet()) {
      Map<String, List<Tried>> places = by(Tried::target, kind.getValue());
      List<String> targets = List.copyOf(places.keySet());
      if (!targets.equals(header)) {
        header = targets;
        out.println();
        row("", header);
      }
      row(kind.getKey(), places.values().stream().map(TriedText::cell).toList());
    }
    out.println();
    out.println("Coverage by intensity");
    out.println();
    kinds.forEach(this::strengths);
    out.println();
    long once = tried.stream().filter(each -> each.runs() > 0).count();
    out.printf(
        Locale.ROOT,
        "Covered %,d of %,d combinations of fault, target and intensity%n",
        once,
        tried.size());
    pairs(result.pairs());
    out.println(
        "Not covered: Byzantine nodes, deployments, operator actions, more than four "
            + "faults per run");
  }

  private void pairs(List<TriedPair> pairs) {
    List<String> never =
        pairs.stream()
            .filter(each -> each.runs() == 0)
            .map(each -> each.one() + " with " + each.other())
            .toList();
    out.printf(
        Locale.ROOT,
        "Covered %,d of %,d fault pairs%s%n",
        pairs.size() - never.size(),
        pairs.size(),
        never.isEmpty() || never.size() > NAMED_MAX
            ? ""
            : "; missing: " + String.join(", ", never));
  }

  private static Map<String, List<Tried>> by(Function<Tried, String> key, List<Tried> tried) {
    return tried.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  private void strengths(String kind, List<Tried> tried) {
    Map<String, List<Tried>> strengths = by(Tried::strength, tried);
    if (strengths.size() > 1) {
      List<String> cells = new ArrayList<>();
      strengths.forEach((flags, each) -> cells.add(word(flags) + " " + cell(each)));
      out.printf("  %-22s  %s%n", kind, String.join(", ", cells));
    }
  }

  /** The value of a flag, or the name of one that has none. */
  private static String word(String flags) {
    return flags.isEmpty() ? "default" : flags.replaceFirst("^--(\\S+ )?", "");
  }

  private void row(String name, List<String> cells) {
    StringBuilder row = new StringBuilder(String.format("  %-22s", name));
    cells.forEach(cell -> row.append(String.format("%12s", cell)));
    out.println(row.toString().stripTrailing());
  }

  private static String cell(List<Tried> tried) {
    int runs = tried.stream().mapToInt(Tried::runs).sum();
    int breaches = tried.stream().mapToInt(Tried::breaches).sum();
    return runs == 0 ? "-" : breaches + "/" + runs;
  }
}
