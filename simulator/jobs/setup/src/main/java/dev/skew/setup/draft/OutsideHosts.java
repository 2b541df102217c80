package dev.skew.setup.draft;

import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.setup.draft.References.Reference;
import dev.skew.setup.question.Weights;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the dependencies that no component runs: managed data stores and outside services. */
final class OutsideHosts {

  /** Variables in which a program is told its own public name. */
  private static final Pattern OWN_ADDRESS =
      Pattern.compile("(?i)((app|server|site|web|frontend|.*external)_?)?(host|hostname|url)");

  private static final int MAX_ENGINE_NAME_LENGTH = 64;

  private final Inventory inventory;
  private final Nodes nodes;
  private final Notes notes;
  private final Map<String, Node> added = new HashMap<>(); // never iterated

  OutsideHosts(Inventory inventory, Nodes nodes, Notes notes) {
    this.inventory = inventory;
    this.nodes = nodes;
    this.notes = notes;
  }

  /**
   * The managed data store or the outside service behind an address that no component has.
   *
   * @param isAddressed whether any setting has the address of a node
   * @return empty if the address is no dependency, or if nothing says what is behind it
   */
  Optional<Node> behind(Node caller, Reference reference, Predicate<Node> isAddressed) {
    String host = inventory.canonical(reference.address().host());
    Optional<Product> product = productOf(reference, host);
    if (!canBeDependency(reference, host, product)) {
      return Optional.empty();
    }
    return product.isPresent()
        ? Optional.of(productAt(host, product.get(), caller, reference, isAddressed))
        : serviceAt(host, caller, reference);
  }

  private boolean canBeDependency(Reference reference, String host, Optional<Product> product) {
    Setting setting = reference.setting();
    boolean isTelemetry = product.filter(each -> each.kind() == Product.Kind.TELEMETRY).isPresent();
    boolean isOwnRoute = inventory.routes().stream().anyMatch(route -> route.host().equals(host));
    // Configuration files are full of URLs, so only those with the scheme of a product count.
    boolean isPlainUrlInFile =
        setting.origin() == Setting.Origin.FILE
            && Products.byScheme(reference.address().scheme()).isEmpty();
    if (!reference.address().isCertain() || isTelemetry || isOwnRoute || isPlainUrlInFile) {
      return false;
    }
    boolean canBeOwnAddress =
        OWN_ADDRESS.matcher(setting.key()).matches()
            || setting.origin() == Setting.Origin.ARGUMENTS;
    return !canBeOwnAddress || product.filter(each -> each.kind().holdsData()).isPresent();
  }

  /**
   * A host of no known product is a dependency if it is public and no link, or if the user says so.
   */
  private Optional<Node> serviceAt(String host, Node caller, Reference reference) {
    String key = reference.setting().key();
    String name = nameOf(host);
    boolean isLink =
        Words.LINK.areIn(key)
            || (!Inventory.isInternal(host) && Words.LINK.areIn(host.split("\\.", -1)[0]));
    if (isLink && !nodes.isCorrected(name)) {
      notes.assume("Links for browsers, and no calls", key);
    } else if (isPrivate(reference)) {
      caller.unknownAddresses.add(key);
    } else if (Inventory.isInternal(host) && !nodes.isCorrected(name)) {
      UnknownCallees.askAboutHost(caller, host, ComponentNames.plain(name), notes);
    } else {
      return Optional.of(add(caller, name, Optional.empty(), host, key));
    }
    return Optional.empty();
  }

  private Node productAt(
      String host, Product product, Node caller, Reference reference, Predicate<Node> isAddressed) {
    String key = reference.setting().key();
    boolean isStore = product.kind().holdsData();
    if (isStore && Inventory.isInternal(host)) {
      // A prefix of the release or the overlay often changes a name that a setting keeps.
      List<Node> unaddressed =
          deployed(each -> each.product.equals(Optional.of(product)) && !isAddressed.test(each));
      if (unaddressed.size() == 1) {
        notes.assume(
            "Hosts that are taken for the only server of their product",
            isPrivate(reference) ? key : host);
        return unaddressed.get(0);
      }
    }
    String name =
        !isPrivate(reference) && Inventory.isInternal(host) ? nameOf(host) : product.title();
    Node node = add(caller, name, Optional.of(product), isStore ? identityOf(host) : host, key);
    node.outsideHosts.add(host);
    return node;
  }

  /** Whether the host can be a secret, and so must not appear in the draft. */
  private static boolean isPrivate(Reference reference) {
    return reference.address().isPrivate()
        || reference.setting().origin() == Setting.Origin.FILE
        || reference.setting().origin() == Setting.Origin.UPSTREAM;
  }

  /** A text that all hosts of one database share, such as its primary and its replicas. */
  static String identityOf(String host) {
    return Words.stem(Inventory.isInternal(host) ? host.split("\\.", -1)[0] : host);
  }

  /** A name in a cluster, or a long one, without its domain. */
  static String nameOf(String host) {
    String[] labels = host.split("\\.", -1);
    return Inventory.isInternal(host) || (labels.length > 3 && labels[0].length() > 3)
        ? labels[0]
        : host;
  }

  /** A word in the address of a web API does not make it a database. */
  private static Optional<Product> productOf(Reference reference, String host) {
    boolean isWeb = reference.address().scheme().startsWith("http");
    List<Product> named = Products.allByWord(host + " " + reference.setting().key()).toList();
    Optional<Product> shown = References.shownBy(reference);
    return shown
        .filter(each -> !each.isUnspecified())
        .or(() -> Products.byPort(reference.address().port()))
        .or(() -> named.stream().filter(each -> !isWeb || !each.isDatabase()).findFirst())
        .filter(
            each ->
                each.kind().holdsData()
                    || each.kind() == Product.Kind.TELEMETRY
                    || each.kind() == Product.Kind.AUXILIARY);
  }

  /**
   * Adds a dependency once.
   *
   * @param identity tells it from others of its product
   * @param evidence the variable that names it
   */
  Node add(Node caller, String name, Optional<Product> stated, String identity, String evidence) {
    Optional<Product> product =
        stated.map(each -> each.isUnspecified() ? engineOf(caller).orElse(each) : each);
    boolean isAssumed = product.filter(Product::isUnspecified).isPresent();
    Optional<Product> chosen =
        isAssumed ? Products.byScheme(product.orElseThrow().system()) : product;
    Node.Role role =
        chosen.filter(each -> each.kind().holdsData()).isEmpty()
            ? Node.Role.EXTERNAL
            : Nodes.roleOf(chosen);
    Node node =
        added.computeIfAbsent(
            chosen.map(Product::title).orElse("") + " " + identity,
            absent -> nodes.add(Component.named(name, 1), chosen, role, identity));
    if (stated.filter(each -> each.title().equals(name)).isPresent()) {
      node.ownName = node.name; // the inputs have no name for it
    }
    if (isAssumed
        && node.product.equals(chosen)
        && !nodes.isCorrected(node.name)
        && !nodes.isCorrected(name)) {
      notes.ask(
          Weights.ASSUMED_DATABASE_PRODUCT,
          "No input names the product of a database, so it is taken for "
              + chosen.orElseThrow().title(),
          "--set %s=%s, another product, or none"
              .formatted(node.ownName, alternativeTo(chosen.orElseThrow())),
          Decisions.product(
              node,
              List.of(
                  chosen.orElseThrow().title().toLowerCase(Locale.ROOT),
                  alternativeTo(chosen.orElseThrow()))),
          evidence + " of " + caller.ownName);
    }
    notes.assume("Known only from an address, and added with one instance", node.name);
    return node;
  }

  private static String alternativeTo(Product product) {
    return Products.dataStores().stream()
        .filter(
            each ->
                each.kind() == Product.Kind.SIMULATED
                    && Pools.isPooled(each.system())
                    && !each.isSimulatedWith(product))
        .map(each -> each.title().toLowerCase(Locale.ROOT))
        .findFirst()
        .orElse("external");
  }

  /** The product that a variable such as DB_TYPE or MYSQL_USER names. */
  private static Optional<Product> engineOf(Node caller) {
    Stream<Product> byValue =
        caller.settings.stream()
            .filter(
                each ->
                    each.value().length() < MAX_ENGINE_NAME_LENGTH
                        && Words.ENGINE.areIn(each.key()))
            .filter(each -> Products.allByWord(each.key()).anyMatch(Product::isUnspecified))
            .flatMap(each -> Products.allByWord(each.value()));
    Stream<Product> byName =
        caller.settings.stream()
            .flatMap(each -> Products.allByWord(namesOf(each)))
            .filter(each -> Pools.isPooled(each.system()));
    return Stream.concat(byValue, byName)
        .filter(each -> each.isDatabase() && !each.isUnspecified())
        .findFirst();
  }

  /** The key of a setting and, if its value is missing, the name of the object that has that. */
  static String namesOf(Setting setting) {
    return setting.key()
        + (setting.origin() == Setting.Origin.MISSING ? " " + setting.value() : "");
  }

  /** The matching nodes that a component runs, as opposed to those added here. */
  List<Node> deployed(Predicate<Node> filter) {
    return nodes.all().stream().filter(filter).filter(each -> !added.containsValue(each)).toList();
  }
}
