package dev.skew.setup.draft;

import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the data stores whose address the inputs lack, by the names of variables and secrets. A
 * credential shows that a service uses a store, but only an address that a further store exists.
 */
record UnaddressedStores(Nodes nodes, OutsideHosts outside) {

  /** What remains of a URL whose variables are not set. */
  private static final Pattern WITHOUT_HOST =
      Pattern.compile("(?:jdbc:)?([a-z]++)[\\w+]*+://(?:[^@/]*+@)?(?::\\d*+)?(?:/\\w*+)?");

  void addFor(Node caller) {
    for (Setting setting : caller.component.settings()) {
      addByScheme(caller, setting);
      addByName(caller, setting);
    }
  }

  /** Adds the store of a value such as {@code postgres://:5432/shop}. */
  private void addByScheme(Node caller, Setting setting) {
    Matcher url = WITHOUT_HOST.matcher(setting.value());
    if (url.matches()) {
      Setting missing =
          new Setting(setting.key(), "", Setting.Origin.MISSING, "", setting.source(), "");
      Products.byScheme(url.group(1))
          .filter(product -> product.kind().holdsData())
          .ifPresent(product -> addForAddress(caller, missing, product));
    }
  }

  /** Adds the store of a name such as {@code REDIS_URL} or {@code POSTGRES_USER}. */
  private void addByName(Node caller, Setting setting) {
    Optional<Product> product =
        Products.byWord(setting.key())
            .filter(each -> !each.isUnspecified())
            .or(() -> Products.byWord(OutsideHosts.namesOf(setting)));
    boolean isStore = product.filter(each -> each.kind().holdsData()).isPresent();
    if (isStore && isMissingAddress(setting)) {
      addForAddress(caller, setting, product.orElseThrow());
    } else if (isStore && isCredential(setting)) {
      addForCredential(caller, setting, product.orElseThrow());
    } else if (product.isEmpty() && canHideCallee(setting)) {
      caller.unknownAddresses.add(setting.key());
    }
  }

  private void addForCredential(Node caller, Setting setting, Product product) {
    if (caller.calls().stream().noneMatch(call -> fits(call.to, product))) {
      existingStore(product, "")
          .ifPresent(store -> caller.addCall(Call.byName(store, setting.key(), setting)));
    }
  }

  /**
   * The value of a missing setting starts with the name of the secret or config map that has it.
   */
  private void addForAddress(Node caller, Setting setting, Product product) {
    if (caller.calls().stream().anyMatch(call -> fits(call.to, product) && !call.isByName)) {
      return;
    }
    String evidence = isMissingSet(setting) ? setting.value() : setting.key();
    String secret = setting.value().split(" ", 2)[0];
    String stem =
        Products.allByWord(secret).anyMatch(Product::isDatabase) ? Words.stem(secret) : "";
    Optional<Node> existing = existingStore(product, stem);
    // Except for an SQL database, an empty variable more often turns a feature off.
    boolean isSet = !setting.value().isEmpty() || Pools.isPooled(product.system());
    if (existing.isPresent()) {
      caller.addCall(Call.byName(existing.get(), evidence, setting));
    } else if (isSet && outside.deployed(node -> fits(node, product)).isEmpty()) {
      String identity = product.isDatabase() ? stem : "";
      String name = identity.isEmpty() ? product.title() : secret;
      caller.addCall(
          Call.byName(
              outside.add(caller, name, Optional.of(product), identity, evidence),
              evidence,
              setting));
    }
  }

  /**
   * The only store of a product, or the one whose name has a stem.
   *
   * @param stem {@code orders} for {@code orders-db}, and empty for a plain {@code db}
   */
  private Optional<Node> existingStore(Product product, String stem) {
    List<Node> deployed = outside.deployed(node -> fits(node, product));
    List<Node> candidates =
        deployed.isEmpty() && stem.isEmpty()
            ? nodes.all().stream().filter(node -> fits(node, product)).toList()
            : deployed;
    return candidates.stream()
        .filter(each -> candidates.size() == 1 || Words.stem(each.component.name()).equals(stem))
        .findFirst();
  }

  private static boolean fits(Node node, Product named) {
    Product own = node.product.orElse(null);
    return own != null
        && (own.equals(named)
            || own.isSimulatedWith(named)
            || (named.isUnspecified() && own.isDatabase()));
  }

  /** Whether a setting stands for all variables of a secret or config map that the inputs lack. */
  static boolean isMissingSet(Setting setting) {
    return setting.key().isEmpty();
  }

  private static boolean isMissingAddress(Setting setting) {
    boolean isMissing = setting.origin() == Setting.Origin.MISSING || setting.value().isEmpty();
    return isMissing
        && (isMissingSet(setting)
            || Address.isAddressKey(setting.key())
            || setting.key().matches("(?i).*queue_name"));
  }

  private static boolean isCredential(Setting setting) {
    return setting.bundle().isEmpty() && setting.key().matches("(?i).*(user(name)?|pass(word)?)");
  }

  private static boolean canHideCallee(Setting setting) {
    return setting.origin() == Setting.Origin.MISSING
        && isMissingAddress(setting)
        && !isMissingSet(setting)
        && !Words.LINK.areIn(setting.key());
  }
}
