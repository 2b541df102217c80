package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Inventory.ComposeEntry;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.scenario.ComposeAddress;
import dev.skew.rehearse.scenario.ComposeFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the key {@code compose}, which keeps the names of a Compose project for drills. */
record ComposeText(Inventory.Compose compose, Nodes nodes, List<Node> order) {

  /** A Compose service, and the node whose machines are its containers. */
  private record Member(ComposeEntry entry, Node node) {
    String name() {
      return entry.component().declaration().spelling();
    }
  }

  String scenarioName() {
    return ComponentNames.plain(project());
  }

  private String project() {
    return compose.project().isEmpty() ? ScenarioText.DEFAULT_NAME : compose.project();
  }

  void write(YamlWriter yaml) {
    List<Member> members = order.stream().flatMap(node -> membersOf(node).stream()).toList();
    if (members.isEmpty()) {
      return;
    }
    yaml.blankLine().comment("Your own names, which drills and their docker commands use.");
    yaml.begin("compose")
        .source(YamlText.compact(Entries.of("project", project())))
        .begin("services")
        .source(YamlText.compactItems(members.stream().map(each -> item(each, members)).toList()))
        .end()
        .end();
  }

  /**
   * The services that the machines of a node are enough for. The servers of a database come before
   * a pooler, which has no machine in the simulation.
   */
  private List<Member> membersOf(Node node) {
    if (node.role() == Node.Role.EXTERNAL || node.server() != node) {
      return List.of();
    }
    List<ComposeEntry> entries =
        compose.services().stream()
            .filter(each -> each.component().replicas() > 0)
            .filter(each -> nodeOf(each.component()).equals(Optional.of(node)))
            .filter(
                each -> each.component().declaration().spelling().matches(ComposeFacts.NAME_FORM))
            .sorted(
                Comparator.comparing((ComposeEntry each) -> isPooler(each.component()))
                    .thenComparing(each -> !each.component().name().equals(node.component.name())))
            .toList();
    List<Member> members = new ArrayList<>();
    int free = node.instances();
    for (ComposeEntry entry : entries) {
      if (free > 0) {
        members.add(new Member(entry, node));
      }
      free -= entry.component().replicas();
    }
    return members;
  }

  /** A pooler speaks the protocol of its server, and so has no scheme and no members of its own. */
  private static boolean isPooler(Component component) {
    return Products.byImage(component.image())
        .or(() -> Products.byName(component.name()))
        .filter(each -> each.isDatabase() && each.schemes().isEmpty() && !each.namesMembers())
        .isPresent();
  }

  /** The draft replaces an ingress controller, such as Traefik, by an ingress of its own. */
  private Optional<Node> nodeOf(Component component) {
    boolean isController =
        Products.byImage(component.image())
            .filter(each -> each.kind() == Product.Kind.CONTROLLER)
            .isPresent();
    return nodes
        .find(component.name())
        .or(() -> Optional.of(order.get(0)).filter(ingress -> isController && !isStated(ingress)));
  }

  private boolean isStated(Node node) {
    return compose.services().stream()
        .anyMatch(each -> nodes.find(each.component().name()).equals(Optional.of(node)));
  }

  private Map<String, Object> item(Member member, List<Member> all) {
    Component component = member.entry().component();
    String container = member.entry().containerName();
    boolean isShared = all.stream().filter(each -> each.node() == member.node()).count() > 1;
    return Entries.of(
        "name",
        member.name(),
        "simulatedBy",
        member.name().equals(member.node().name) ? null : member.node().name,
        "container",
        container.matches(ComposeFacts.NAME_FORM) ? container : null,
        "replicas",
        isShared && component.replicas() > 1 ? component.replicas() : null,
        "dependsOn",
        all.stream()
            .filter(each -> !each.equals(member) && startsBefore(each, component))
            .map(Member::name)
            .toList(),
        "addresses",
        addressesOf(member.node()));
  }

  /** A dependency without a container, such as a pooler, stands for the servers of its node. */
  private boolean startsBefore(Member other, Component user) {
    return user.dependsOn().stream()
        .anyMatch(name -> nodes.find(name).equals(Optional.of(other.node())));
  }

  private List<Map<String, Object>> addressesOf(Node caller) {
    List<Map<String, Object>> items = new ArrayList<>();
    caller.addressVariables.forEach(
        (server, address) -> rolesOf(server, caller).forEach(to -> items.add(item(address, to))));
    return items;
  }

  /** One address leads to a Redis server, and to the queues that the caller uses in it. */
  private Stream<Node> rolesOf(Node server, Node caller) {
    return order.stream()
        .filter(each -> each == server || (each.shownAs() == server && caller.calls(each)));
  }

  private static Map<String, Object> item(ComposeAddress address, Node to) {
    return Entries.of("variable", address.variable(), "value", address.value(), "to", to.name);
  }
}
