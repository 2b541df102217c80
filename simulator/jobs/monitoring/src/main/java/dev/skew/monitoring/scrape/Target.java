package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.Manifest;
import java.util.List;
import java.util.Optional;

/**
 * A target after relabeling, or all targets of one service discovery.
 *
 * @param labels the labels of its series {@code up}
 * @param address empty if it is not known
 * @param probedUrl what a prober at the address is asked to test; it can hold credentials
 * @param workload the Service or the workload of the repository that discovery finds
 * @param presumedNames if the repository lacks that object, the names by which a monitor selects it
 * @param port empty if it is not known; a template can state it although its host is not known
 * @param module the parameter {@code module} of its scrapes, which is empty if they have none;
 *     nothing if it is not known
 */
public record Target(
    PartialLabels labels,
    Optional<Address> address,
    Optional<String> probedUrl,
    Optional<Manifest> workload,
    Origin origin,
    List<String> presumedNames,
    String port,
    Optional<String> module) {

  public Target(
      PartialLabels labels,
      Optional<Address> address,
      Optional<String> probedUrl,
      Optional<Manifest> workload,
      Origin origin) {
    this(
        labels,
        address,
        probedUrl,
        workload,
        origin,
        List.of(),
        address.map(Address::port).orElse(""),
        Optional.empty());
  }

  public static final String ADDRESS = "__address__";
  public static final String PROBED = "__param_target";
  private static final String MODULE = "__param_module";

  /**
   * Relabels a target as Prometheus does ({@code scrape/target.go}); empty if it is dropped.
   *
   * @param discovered open if discovery adds meta labels that are not known
   */
  public static Optional<Target> of(
      PartialLabels discovered, Relabeling relabeling, Origin origin) {
    Relabeling.Result result = relabeling.apply(discovered);
    if (result.droppedAt().isPresent()) {
      return Optional.empty();
    }
    PartialLabels labels = result.labels();
    Optional<String> address = labels.value(ADDRESS);
    if (labels.closed().lacks("instance")) {
      // Prometheus 2 adds the default port to an address without one, and Prometheus 3 does not.
      labels = labels.with("instance", address.filter(text -> text.contains(":")));
    }
    PartialLabels stored =
        labels.keeping(labels.names().stream().filter(name -> !name.startsWith("__")).toList());
    return Optional.of(
        new Target(
                labels.isOpen() && relabeling.mapsLabels() ? stored.opened() : stored,
                address.flatMap(Address::parse),
                labels.value(PROBED).filter(url -> !url.isEmpty()),
                Optional.empty(),
                origin)
            .requesting(labels.closed().value(MODULE)));
  }

  /** A target of which only the address is stated. */
  public static Target at(Optional<Address> address, Origin origin) {
    return new Target(PartialLabels.NONE, address, Optional.empty(), Optional.empty(), origin);
  }

  Target withAnyFurtherLabels() {
    return withLabels(labels.opened());
  }

  public Target withLabels(PartialLabels others) {
    return new Target(others, address, probedUrl, workload, origin, presumedNames, port, module);
  }

  Target requesting(Optional<String> other) {
    return new Target(labels, address, probedUrl, workload, origin, presumedNames, port, other);
  }

  /** Takes the port from an address as it is written, if that ends with one. */
  Target withPortOf(String written) {
    String last = written.substring(written.lastIndexOf(':') + 1);
    return written.contains(":") && last.matches("\\d+")
        ? new Target(labels, address, probedUrl, workload, origin, presumedNames, last, module)
        : this;
  }

  public Target ofWorkload(Manifest object) {
    return new Target(
        labels, address, probedUrl, Optional.of(object), origin, presumedNames, port, module);
  }

  public Target presumedAs(List<String> names) {
    return new Target(labels, address, probedUrl, workload, origin, names, port, module);
  }

  public Part part() {
    return new Part(Part.Kind.TARGET, origin, address + " " + probed() + " " + workload);
  }

  /** Whether its address has the default port of an exporter. */
  public boolean hasPortOf(KnownExporter exporter) {
    return address
        .filter(each -> !each.port().isEmpty() && each.port().equals(exporter.port()))
        .isPresent();
  }

  public Optional<Address> probed() {
    return probedUrl.flatMap(Address::parse);
  }
}
