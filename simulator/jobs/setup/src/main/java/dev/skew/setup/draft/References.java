package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The addresses in the settings of all components, and the products that they show. */
final class References {

  private static final int MAX_ADDRESSES = 20_000;
  private static final int MAX_CHARACTERS = 32 << 20;

  /** An address in a setting of a component, and the components behind it. */
  record Reference(Component from, Setting setting, Address address, List<Component> targets) {}

  private final Inventory inventory;
  private final Notes notes;

  // Neither of these maps is iterated.
  private final IdentityHashMap<Component, List<Reference>> outgoing = new IdentityHashMap<>();
  private final IdentityHashMap<Component, List<Reference>> incoming = new IdentityHashMap<>();
  private int addresses;

  References(Inventory inventory, Notes notes) {
    this.inventory = inventory;
    this.notes = notes;
    requireAtMost(
        inventory.components().stream()
            .flatMap(each -> each.settings().stream())
            .mapToLong(each -> each.value().length())
            .sum(),
        MAX_CHARACTERS,
        "characters");
    inventory.components().forEach(this::scan);
  }

  List<Reference> from(Component component) {
    return outgoing.computeIfAbsent(component, key -> new ArrayList<>());
  }

  List<Reference> to(Component component) {
    return incoming.computeIfAbsent(component, key -> new ArrayList<>());
  }

  private static void requireAtMost(long count, int limit, String unit) {
    if (count > limit) {
      throw new InitException(
          "the settings of the workloads have more than %d %s; name the files of one application"
              .formatted(limit, unit));
    }
  }

  private void scan(Component component) {
    Map<String, String> values = new HashMap<>(); // never iterated
    component
        .settings()
        .forEach(each -> values.put(each.key().toUpperCase(Locale.ROOT), each.value()));
    for (Setting setting : component.settings()) {
      for (Address address : Address.in(setting, values)) {
        requireAtMost(++addresses, MAX_ADDRESSES, "addresses");
        List<Component> targets =
            inventory.resolve(inventory.canonical(address.host()), component.namespace());
        if (!address.isLocal()) {
          Reference reference = new Reference(component, setting, address, targets);
          from(component).add(reference);
          targets.stream()
              .filter(each -> !each.equals(component))
              .forEach(each -> to(each).add(reference));
        }
      }
    }
  }

  /**
   * The product that a component runs: by its image, else by the addresses that others have of it,
   * else by its port or name. An application can also listen on the port of a telemetry protocol,
   * so only data ports count.
   */
  Optional<Product> productOf(Component component) {
    Optional<Product> running =
        Products.byName(component.name())
            .filter(each -> each.kind() == Product.Kind.CONTROLLER)
            .or(() -> running(component));
    if (running.isPresent()) {
      return running;
    }
    Optional<Product> guessed =
        component.listener().ports().stream()
            .limit(1)
            .flatMap(port -> Products.byPort(port).stream())
            .filter(each -> each.kind().holdsData())
            .findFirst()
            .or(() -> Products.byName(withoutEnvironment(component.name())));
    Optional<Product> addressed =
        to(component).stream()
            .flatMap(each -> shownBy(each).stream())
            .min(Comparator.comparing(Product::isUnspecified))
            .filter(each -> !each.isUnspecified() || guessed.isEmpty());
    if (addressed.isPresent()) {
      return addressed.map(each -> refined(each, guessed));
    }
    guessed
        .filter(each -> each.kind().holdsData())
        .ifPresent(
            each ->
                notes.assume(
                    "Recognized only by name or port",
                    "%s (%s)".formatted(component.name(), each.title())));
    return guessed;
  }

  /** If most names end like those of tests, that is the name of the environment. */
  private String withoutEnvironment(String name) {
    long tests =
        inventory.components().stream().filter(each -> each.name().endsWith("-test")).count();
    return 2 * tests > inventory.components().size() ? name.replaceFirst("-test$", "") : name;
  }

  /**
   * The product that an address shows by its scheme, its port, or the word before {@code HOST} in
   * its key. Many programs speak HTTP on any port.
   */
  static Optional<Product> shownBy(Reference reference) {
    Address address = reference.address;
    Optional<Product> byPort = Products.byPort(address.port());
    Optional<Product> byScheme = Products.byScheme(address.scheme());
    if (byScheme.isPresent()) {
      return Optional.of(refined(byScheme.get(), byPort));
    }
    if (address.scheme().startsWith("http")) {
      return Optional.empty();
    }
    return byPort
        .or(() -> namedByKey(reference.setting.key()))
        .filter(each -> each.kind().holdsData());
  }

  /** Finds a product by the last word but one, as in {@code ORDERS_REDIS_HOST}. */
  private static Optional<Product> namedByKey(String key) {
    String word = key.replaceFirst("(?i).*?([a-z0-9]+)[^a-z0-9]+[a-z]+$", "$1");
    return Address.isAddressKey(key) ? Products.byWord(word) : Optional.empty();
  }

  /**
   * The product that its image or its own variables show. The image of a simulated product can have
   * other programs, which a command then starts.
   */
  private static Optional<Product> running(Component component) {
    Optional<Product> byImage = Products.byImage(component.image());
    if (byImage.filter(each -> each.kind() != Product.Kind.SIMULATED).isPresent()) {
      return byImage;
    }
    Optional<Product> byCommand =
        component.settings().stream()
            .filter(each -> byImage.isPresent() && each.origin() == Setting.Origin.ARGUMENTS)
            .findFirst()
            .flatMap(each -> Products.byImage(each.value().strip().split("\\s", 2)[0]));
    List<String> variables =
        component.settings().stream()
            .filter(each -> each.bundle().isEmpty())
            .map(Setting::key)
            .toList();
    return byCommand.or(() -> Products.byVariables(variables)).or(() -> byImage);
  }

  /** The products of one system speak the same protocol, so a port or a name tells them apart. */
  private static Product refined(Product byScheme, Optional<Product> other) {
    return other.filter(byScheme::isSimulatedWith).orElse(byScheme);
  }
}
