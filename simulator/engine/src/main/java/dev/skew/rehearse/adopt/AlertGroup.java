package dev.skew.rehearse.adopt;

import java.util.List;

/**
 * The alerts of one namespace, application or installation, which are independent of the others.
 *
 * @param name empty for the alerts that select none, and so belong to every group
 */
public record AlertGroup(String name, List<AdoptedAlert> alerts) {
  private static final int MAX_SHOWN = 6;

  /** The labels that its alerts adopt. */
  public List<String> names() {
    return alerts.stream().flatMap(each -> each.names().stream()).distinct().toList();
  }

  /** The first of them, on one line. */
  public String describeNames() {
    List<String> names = names();
    String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_SHOWN)));
    return names.size() > MAX_SHOWN
        ? first + " and " + (names.size() - MAX_SHOWN) + " more"
        : first;
  }
}
