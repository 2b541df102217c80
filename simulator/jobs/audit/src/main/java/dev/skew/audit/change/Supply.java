package dev.skew.audit.change;

import dev.skew.audit.trace.Reliance;
import dev.skew.monitoring.evidence.Part;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The parts on which an alert relies.
 *
 * @param meant the parts that it is written for
 * @param possible also the parts of which any one may serve it
 */
record Supply(Set<Part> meant, Set<Part> possible) {

  static Supply of(Reliance reliance) {
    return new Supply(
        partsOf(
            reliance, group -> group.need() != Reliance.Need.ANY || group.members().size() == 1),
        partsOf(reliance, group -> true));
  }

  /** Recording rules share their groups, so each group is entered once. */
  private static Set<Part> partsOf(Reliance root, Predicate<Reliance.Group> isEntered) {
    Set<Part> parts = new LinkedHashSet<>();
    Set<Reliance> seen = Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated
    Deque<Reliance> open = new ArrayDeque<>(List.of(root));
    while (!open.isEmpty()) {
      Reliance next = open.remove();
      if (next instanceof Reliance.Single single) {
        parts.add(single.part());
      } else if (next instanceof Reliance.Group group && isEntered.test(group) && seen.add(group)) {
        open.addAll(group.members());
      }
    }
    return parts;
  }
}
