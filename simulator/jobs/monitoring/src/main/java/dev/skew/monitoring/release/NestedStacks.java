package dev.skew.monitoring.release;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Release;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the values of kube-prometheus-stack inside those of another chart, which installs the stack
 * as a dependency or declares a release of it.
 */
final class NestedStacks {

  private final List<Release> found = new ArrayList<>();
  private final Set<Origin> taken = new HashSet<>(); // never iterated

  private NestedStacks() {}

  /** The further releases. Values that one of the given releases of the stack gets make none. */
  static List<Release> in(List<Release> releases) {
    NestedStacks search = new NestedStacks();
    releases.stream()
        .filter(each -> ValuesFiles.CHARTS.contains(each.chart()))
        .flatMap(each -> each.layers().stream())
        .forEach(layer -> search.taken.add(layer.origin()));
    releases.stream()
        .filter(each -> !ValuesFiles.CHARTS.contains(each.chart()))
        .forEach(search::searchBelow);
    return search.found;
  }

  private void searchBelow(Release parent) {
    ConfigFile values = parent.values();
    if (values.isFalse("enabled")) {
      return;
    }
    values
        .entries()
        .forEach(
            (key, value) -> {
              if (ValuesFiles.chartOf(value).equals(Optional.of(Release.STACK))) {
                add(parent.dependency(Release.STACK, "", key), value);
              } else if (value.root().isMap()) {
                searchBelow(parent.dependency(key, "", key));
              }
            });
  }

  private void add(Release stack, ConfigFile values) {
    List<Origin> layers = stack.layers().stream().map(ConfigFile::origin).toList();
    if (!values.isFalse("enabled") && !layers.isEmpty() && !taken.containsAll(layers)) {
      taken.addAll(layers);
      Origin place = layers.get(layers.size() - 1);
      found.add(
          Release.of(Release.STACK, "", "", "", place)
              .with(stack.layers(), stack.provenance())
              .lacking(
                  place.says(
                      "has values for " + Release.STACK + ", to which another chart may add")));
    }
  }
}
