package dev.skew.world.fault.spi;

import dev.skew.kernel.text.BundledText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The fault classes in a {@code drill-classes.txt}. Every run loads these files with the fault
 * types, so they are plain rows that need no YAML parser. A row has one of three forms:
 *
 * <pre>
 * label | order   | description | aliases | alerts | first hint     a new class
 * label | general | description | aliases                           refines an earlier or shared class
 * label |         |             | aliases | alerts | first hint     a shared class in this system
 * </pre>
 *
 * <p>Spaces separate aliases and alerts. Empty cells at the end of a row may be omitted.
 */
public final class FaultClassTable {

  private static final String FILE = "drill-classes.txt";
  private static final int COLUMNS = 6;

  private final Map<String, FaultClass> byLabel; // never iterated

  private FaultClassTable(Class<?> owner, Map<String, FaultClass> inherited) {
    byLabel = new HashMap<>(inherited);
    for (String row : BundledText.lines(owner, FILE)) {
      FaultClass parsed = parse(row);
      byLabel.put(parsed.label(), parsed);
    }
  }

  static FaultClassTable shared() {
    return new FaultClassTable(FaultClassTable.class, Map.of());
  }

  /** Reads the file in the package of a class. The table also has the shared classes. */
  public static FaultClassTable beside(Class<?> owner) {
    return new FaultClassTable(owner, FaultClass.SHARED.byLabel);
  }

  public FaultClass named(String label) {
    FaultClass found = byLabel.get(label);
    if (found == null) {
      throw new IllegalArgumentException(FILE + " has no class " + label);
    }
    return found;
  }

  FaultClass parse(String row) {
    String[] cells = row.split("\\|", COLUMNS);
    String label = cell(cells, 0);
    String position = cell(cells, 1);
    String description = cell(cells, 2);
    String[] aliases = words(cell(cells, 3));
    List<String> alerts = List.of(words(cell(cells, 4)));
    String hint = cell(cells, 5);
    if (position.isEmpty()) {
      FaultClass shared = named(label);
      return new FaultClass(shared.order(), label, hint, alerts, aliases)
          .describedAs(shared.description());
    }
    return Character.isDigit(position.charAt(0))
        ? new FaultClass(Integer.parseInt(position), label, hint, alerts, aliases)
            .describedAs(description)
        : named(position).refinedAs(label, description, aliases);
  }

  private static String cell(String[] cells, int index) {
    return index < cells.length ? cells[index].strip() : "";
  }

  private static String[] words(String cell) {
    return cell.isEmpty() ? new String[0] : cell.split(" ", -1);
  }
}
