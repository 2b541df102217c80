package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.Listing;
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
    return Listing.of(names(), MAX_SHOWN);
  }
}
