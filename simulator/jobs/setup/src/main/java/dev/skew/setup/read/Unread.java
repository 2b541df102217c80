package dev.skew.setup.read;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts of the chosen deployment whose workloads are unknown. */
final class Unread {

  private static final int MAX_LISTED = 5;
  private static final String ADD_ON =
      ".*(operator|controller|cert-manager|external-(dns|secrets)|sealed-secrets|metrics-server"
          + "|ingress|prometheus|csi|cilium|reloader).*";

  private record Entry(
      String name, boolean canBeApplication, String remedy, Optional<Problem> error) {}

  private final List<Entry> entries = new ArrayList<>();

  private final List<String> otherRemedies = new ArrayList<>();

  /** Adds a last line to any refusal. */
  void suggest(String remedy) {
    otherRemedies.add(remedy);
  }

  void add(String name, boolean canBeApplication, String remedy) {
    entries.add(new Entry(name, canBeApplication, remedy, Optional.empty()));
  }

  /** Adds something that can be the application, as opposed to a data store or a cluster add-on. */
  void addApplication(String name, String remedy) {
    add(name, /* canBeApplication= */ true, remedy);
  }

  /**
   * Adds a file with workloads that cannot be parsed. Its error can quote a secret, so only a
   * refusal shows it, and the notes of a draft do not.
   */
  void addInvalid(String name, Optional<Problem> error) {
    entries.add(new Entry(name, true, "it is a template or invalid; render or correct it", error));
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  static boolean canBeApplication(String chart) {
    return Products.byName(chart).isEmpty()
        && Products.byImage(chart).filter(each -> each.kind() == Product.Kind.TELEMETRY).isEmpty()
        && !chart.matches(ADD_ON);
  }

  /**
   * Refuses the draft if it could lack the application, and otherwise states what it lacks.
   *
   * @param isNamed whether the user has named files with workloads
   */
  void settle(boolean hasApplication, boolean isNamed, Notes notes) {
    List<Entry> fatal =
        entries.stream()
            .filter(each -> !isNamed && (each.canBeApplication || !hasApplication))
            .toList();
    if (!fatal.isEmpty()) {
      List<String> lines = new ArrayList<>();
      for (Entry each : fatal.stream().limit(MAX_LISTED).toList()) {
        lines.add("not read: " + each.name + ": " + each.remedy);
        each.error.ifPresent(error -> lines.add(error.toString()));
      }
      if (fatal.size() > MAX_LISTED) {
        lines.add(
            fatal.size() - MAX_LISTED + " more were not read; name the files of one application");
      }
      throw new InitException(lines).followedBy(otherRemedies);
    }
    if (!entries.isEmpty()) {
      String names = Listing.of(entries.stream().map(Entry::name).distinct().toList(), MAX_LISTED);
      notes.ask(
          Weights.UNREAD_WORKLOADS,
          "The draft can lack workloads or settings of " + names,
          entries.get(0).remedy);
    }
  }
}
