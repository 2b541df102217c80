package dev.skew.monitoring.release;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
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

  /**
   * The further releases, in the values of the given ones and in files that none of them uses.
   * Values that a given release of a monitoring chart gets make none.
   */
  static List<Release> in(List<Release> releases, Repository repository) {
    NestedStacks search = new NestedStacks();
    Set<String> used = new HashSet<>(); // never iterated
    List<Release> parents = new ArrayList<>();
    for (Release release : releases) {
      release.layers().forEach(layer -> used.add(layer.origin().source()));
      if (ValuesFiles.CHARTS.contains(release.chart())) {
        release.layers().forEach(layer -> search.taken.add(layer.origin()));
      } else {
        parents.add(release);
      }
    }
    for (ConfigFile file : repository.documents()) {
      if (!used.contains(file.origin().source())) {
        parents.add(ValuesFiles.undeclared("", file.origin()).plus(List.of(file)));
      }
    }
    parents.forEach(search::searchBelow);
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
