package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Products;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes one service of the servers that a proxy balances, if they run the same program. The proxy
 * sends the requests of a lost one to the others, as it does for replicas.
 */
final class UpstreamReplicas {
  private UpstreamReplicas() {}

  /** A server that a correction leaves out does not join the others. */
  static void merge(Inventory inventory, Corrections corrections, Notes notes) {
    for (Inventory.ServerGroup group : inventory.serverGroups()) {
      List<Component> open =
          group.hosts().stream()
              .flatMap(
                  host -> inventory.resolve(inventory.canonical(host), group.namespace()).stream())
              .distinct()
              .filter(
                  each -> each.replicas() > 0 && !holdsData(each) && !isLeftOut(each, corrections))
              .collect(Collectors.toCollection(ArrayList::new));
      while (!open.isEmpty()) {
        Component first = open.remove(0);
        List<Component> members = new ArrayList<>(List.of(first));
        open.stream().filter(each -> isSameProgram(first, each)).forEach(members::add);
        open.removeAll(members);
        if (members.size() > 1) {
          Component whole = combine(members, nameOf(members, inventory));
          inventory.replace(members, whole);
          notes.assume(
              "Replicas of %s, because a proxy balances among them".formatted(whole.name()),
              whole.declaration().members().toArray(String[]::new));
        }
      }
    }
  }

  private static boolean holdsData(Component server) {
    return Products.byImage(server.image()).filter(each -> each.kind().holdsData()).isPresent();
  }

  private static boolean isLeftOut(Component server, Corrections corrections) {
    return corrections.kindOf(server.name()).equals(Optional.of(Corrections.Kind.NONE));
  }

  /** Two versions of an image, as during a rollout, are the same program. */
  private static boolean isSameProgram(Component first, Component second) {
    String build = first.declaration().build();
    return first.container().isPresent() == second.container().isPresent()
        && ((!build.isEmpty() && build.equals(second.declaration().build()))
            || (!first.image().isEmpty()
                && first.imageRepository().equals(second.imageRepository())));
  }

  /**
   * {@code app} for {@code app-1} and {@code app-2}, and otherwise the first name. A platform finds
   * its workload by that name.
   */
  private static String nameOf(List<Component> members, Inventory inventory) {
    Component first = members.get(0);
    String stem = withoutNumber(first);
    boolean isFree =
        inventory.components().stream()
            .filter(each -> !members.contains(each))
            .noneMatch(each -> each.name().equals(stem) || each.listener().hosts().contains(stem));
    return first.container().isEmpty()
            && !stem.isEmpty()
            && isFree
            && members.stream().allMatch(each -> withoutNumber(each).equals(stem))
        ? stem
        : first.name();
  }

  private static String withoutNumber(Component member) {
    return member.name().replaceFirst("[-_.]?\\d+$", "");
  }

  /** A request reaches one replica, so it has the settings of one, and not the addresses of all. */
  private static Component combine(List<Component> members, String name) {
    Component first = members.get(0);
    List<String> names =
        all(
            members,
            each ->
                each.declaration().members().isEmpty()
                    ? List.of(each.name())
                    : each.declaration().members());
    List<String> hosts =
        Stream.concat(names.stream(), all(members, each -> each.listener().hosts()).stream())
            .distinct()
            .toList();
    Component.Declaration declaration = first.declaration();
    return new Component(
        name,
        first.namespace(),
        first.image(),
        members.stream().mapToInt(Component::replicas).sum(),
        new Component.Listener(
            hosts,
            all(members, each -> each.listener().ports()),
            members.stream().anyMatch(each -> each.listener().isExposed())),
        first.settings(),
        first.dependsOn().stream().filter(each -> !hosts.contains(each)).toList(),
        first.container(),
        new Component.Declaration(
            name.equals(first.name()) ? declaration.spelling() : name,
            declaration.startOrders(),
            declaration.image(),
            declaration.build(),
            names));
  }

  private static <T> List<T> all(List<Component> members, Function<Component, List<T>> part) {
    return members.stream().flatMap(each -> part.apply(each).stream()).distinct().toList();
  }
}
