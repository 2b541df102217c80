package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.setup.draft.References.Reference;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the dependencies that no component runs, and those whose address the inputs lack. */
final class OutsideHosts {

  /** Variables in which a program is told its own public name. */
  private static final Pattern OWN_ADDRESS =
      Pattern.compile("(?i)((app|server|site|web|frontend|.*external)_?)?(host|hostname|url)");

  /** What remains of a URL whose variables are not set. */
  private static final Pattern WITHOUT_HOST =
      Pattern.compile("(?:jdbc:)?([a-z]++)[\\w+]*+://(?:[^@/]*+@)?(?::\\d*+)?(?:/\\w*+)?");

  private final Inventory inventory;
  private final Nodes nodes;
  private final Notes notes;
  private final Map<String, Node> added = new HashMap<>(); // never iterated

  OutsideHosts(Inventory inventory, Nodes nodes, Notes notes) {
    this.inventory = inventory;
    this.nodes = nodes;
    this.notes = notes;
  }

  /** A managed data store or another organization's service, for an address of no component. */
  Optional<Node> behind(Node caller, Reference reference, Predicate<Node> isAddressed) {
    Address address = reference.address();
    Setting setting = reference.setting();
    String key = setting.key();
    String host = inventory.canonical(address.host());
    Optional<Product> product = productOf(reference, host);
    boolean isInFile = setting.origin() == Setting.Origin.FILE;
    boolean isStore = product.filter(each -> each.kind().holdsData()).isPresent();
    if (!address.isCertain()
        || product.filter(each -> each.kind() == Product.Kind.TELEMETRY).isPresent()
        || (!isStore
            && (OWN_ADDRESS.matcher(key).matches() || setting.origin() == Setting.Origin.ARGUMENTS))
        || (isInFile && Products.byScheme(address.scheme()).isEmpty())
        || inventory.routes().stream().anyMatch(route -> route.host().equals(host))) {
      return Optional.empty();
    }
    boolean isPrivate = address.isPrivate() || isInFile;
    String shown = nameOf(host);
    if (product.isEmpty()
        && (Words.LINK.areIn(key)
            || (!Inventory.isInternal(host) && Words.LINK.areIn(host.split("\\.", -1)[0])))
        && !nodes.isCorrected(shown)) {
      notes.assume("Links for browsers, and no calls", key);
      return Optional.empty();
    }
    if (product.isEmpty()
        && (isPrivate || (Inventory.isInternal(host) && !nodes.isCorrected(shown)))) {
      askFor(caller, isPrivate ? key : host, isPrivate ? "NAME" : Nodes.plain(shown));
      return Optional.empty();
    }
    // A prefix of the release or the overlay often changes a name that a setting keeps.
    List<Node> unnamed =
        deployed(
            each ->
                isStore
                    && Inventory.isInternal(host)
                    && each.product.equals(product)
                    && !isAddressed.test(each));
    if (unnamed.size() == 1) {
      notes.assume(
          "Hosts that are taken for the only server of their product", isPrivate ? key : host);
      return Optional.of(unnamed.get(0));
    }
    boolean isNamedAfterHost = !isPrivate && (product.isEmpty() || Inventory.isInternal(host));
    String name = isNamedAfterHost ? shown : product.orElseThrow().title();
    return Optional.of(add(caller, name, product, isStore ? identityOf(host) : host, key));
  }

  /** The same for the hosts of one database. */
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
    if (isAssumed && node.product.equals(chosen) && !nodes.isCorrected(node.name)) {
      notes.ask(
          85,
          "No input names the product of a database, so it is taken for "
              + chosen.orElseThrow().title(),
          "--set %s=%s, another product, or none"
              .formatted(node.name, alternativeTo(chosen.orElseThrow())),
          evidence + " of " + caller.name);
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
        .orElse(Corrections.EXTERNAL);
  }

  /** The product that a variable such as DB_TYPE or MYSQL_USER names. */
  private static Optional<Product> engineOf(Node caller) {
    Stream<Product> byValue =
        caller.settings.stream()
            .filter(each -> each.value().length() < 64 && Words.ENGINE.areIn(each.key()))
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

  /** Its key and, if its value is missing, the name of the object that has that. */
  private static String namesOf(Setting setting) {
    return setting.key()
        + (setting.origin() == Setting.Origin.MISSING ? " " + setting.value() : "");
  }

  /** Adds the data stores that only the names of a caller's variables and secrets show. */
  void addUnaddressed(Node caller) {
    for (Setting setting : caller.component.settings()) {
      Matcher hostless = WITHOUT_HOST.matcher(setting.value());
      if (hostless.matches()) {
        Products.byScheme(hostless.group(1))
            .filter(each -> each.kind().holdsData())
            .ifPresent(
                each ->
                    addStore(
                        caller,
                        new Setting(setting.key(), "", Setting.Origin.MISSING),
                        each,
                        true));
      }
      boolean isMissing = setting.origin() == Setting.Origin.MISSING || setting.value().isEmpty();
      boolean isAddress =
          isMissing
              && (setting.key().isEmpty()
                  || Address.isAddressKey(setting.key())
                  || setting.key().matches("(?i).*queue_name"));
      Optional<Product> product =
          Products.byWord(setting.key())
              .filter(each -> !each.isUnspecified())
              .or(() -> Products.byWord(namesOf(setting)));
      if (product.filter(each -> each.kind().holdsData()).isPresent()) {
        addStore(caller, setting, product.get(), isAddress);
      } else if (isAddress
          && product.isEmpty()
          && setting.origin() == Setting.Origin.MISSING
          && !setting.key().isEmpty()
          && !Words.LINK.areIn(setting.key())) {
        askFor(caller, setting.key(), "NAME");
      }
    }
    caller.component.settings().stream()
        .filter(
            each ->
                each.key().isEmpty()
                    && caller.calls.stream().noneMatch(call -> Pools.isPooled(call.to.name)))
        .forEach(
            each ->
                notes.ask(
                    82,
                    "These sets of variables are not among the inputs, and can name a database",
                    "--set db=%s --set %s:db=required"
                        .formatted(Products.byName("database").orElseThrow().system(), caller.name),
                    each.value()));
  }

  /**
   * A credential shows that the caller uses a store, but only an address that another one exists.
   */
  private void addStore(Node caller, Setting setting, Product product, boolean isAddress) {
    Predicate<Node> fits =
        node ->
            node.product
                .filter(
                    each ->
                        each.equals(product)
                            || each.isSimulatedWith(product)
                            || (product.isUnspecified() && each.isDatabase()))
                .isPresent();
    List<Node> deployed = deployed(fits);
    boolean isSatisfied =
        caller.calls.stream()
            .anyMatch(each -> fits.test(each.to) && (!isAddress || !each.isByName));
    String evidence = setting.key().isEmpty() ? setting.value() : setting.key();
    boolean isCredential =
        setting.bundle().isEmpty() && setting.key().matches("(?i).*(user(name)?|pass(word)?)");
    if (isSatisfied || !(isAddress || isCredential)) {
      return;
    }
    String secret = isAddress ? setting.value().split(" ", 2)[0] : "";
    String owner =
        Products.allByWord(secret).anyMatch(Product::isDatabase) ? Words.stem(secret) : "";
    List<Node> known =
        deployed.isEmpty() && owner.isEmpty()
            ? nodes.all().stream().filter(fits).toList()
            : deployed;
    Optional<Node> store =
        known.stream()
            .filter(each -> known.size() == 1 || Words.stem(each.component.name()).equals(owner))
            .findFirst();
    // An empty variable more often turns a feature off.
    boolean isSet = !setting.value().isEmpty() || Pools.isPooled(product.system());
    if (store.isEmpty() && deployed.isEmpty() && isAddress && isSet) {
      String name = product.isDatabase() && !owner.isEmpty() ? secret : product.title();
      store =
          Optional.of(
              add(caller, name, Optional.of(product), product.isDatabase() ? owner : "", evidence));
    }
    store.ifPresent(each -> caller.callByName(each, evidence));
  }

  private List<Node> deployed(Predicate<Node> filter) {
    return nodes.all().stream().filter(filter).filter(each -> !added.containsValue(each)).toList();
  }

  private void askFor(Node caller, String what, String name) {
    notes.ask(
        45,
        "Left out, because the inputs do not say what is behind these addresses",
        "--set %s=external --set %s:%1$s=required".formatted(name, caller.name),
        what + " of " + caller.name);
  }
}
