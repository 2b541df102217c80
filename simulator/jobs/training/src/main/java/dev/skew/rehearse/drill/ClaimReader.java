package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses claims and validates them against a scenario's cluster. */
public final class ClaimReader {

  private static final String NOTHING = "nothing";

  /** The maximum length of a shell line. */
  private static final int MAX_LENGTH = 4_096;

  private final FaultLocations locations;
  private final boolean needsSpecificCause;

  public ClaimReader(Scenario scenario) {
    this.locations = new FaultLocations(scenario);
    this.needsSpecificCause = Drills.scoresJudgment(scenario);
  }

  /** The help of the {@code claim} command, with every fault class. */
  public static String usage() {
    StringBuilder text =
        new StringBuilder("claim CLASS NODES    such as: claim partition etcd-3,etcd-4\n");
    text.append("claim CLASS SERVICE  such as: claim bad-release orders\n");
    text.append("claim nothing        the cluster is healthy\n\n");
    text.append(
        "Name the cause, not a symptom. An indented class is more specific than the one above.\n");
    for (FaultClass each : FaultTypes.classes()) {
      String label = (each.general().isPresent() ? "  " : "") + each.label();
      String aliases =
          each.aliases().isEmpty() ? "" : " (" + String.join(", ", each.aliases()) + ")";
      text.append(
              "  %-21s%s".formatted(label, (each.description() + aliases).strip()).stripTrailing())
          .append('\n');
    }
    return text.toString();
  }

  /**
   * Parses {@code partition etcd-3,etcd-4}, {@code mixed-versions store} or {@code nothing}.
   *
   * @param text a fault class and nodes or node kinds, separated by commas or spaces
   * @throws DrillSyntaxException with every unknown word and the closest known ones
   */
  public Claim read(String who, long atNanos, String text) throws DrillSyntaxException {
    if (text.length() > MAX_LENGTH) {
      throw new DrillSyntaxException(
          List.of(
              "a claim is limited to %d characters, got %d".formatted(MAX_LENGTH, text.length())));
    }
    if (text.chars().anyMatch(each -> Character.isISOControl(each) && each != '\t')) {
      throw new DrillSyntaxException(List.of("a claim must not contain control characters"));
    }
    List<String> tokens =
        Arrays.stream(text.strip().split("[\\s,]+")).filter(word -> !word.isEmpty()).toList();
    if (tokens.isEmpty()) {
      throw new DrillSyntaxException(
          List.of(
              "empty claim; expected a fault class and nodes, such as partition etcd-3,etcd-4; man claim lists the classes"));
    }
    List<String> problems = new ArrayList<>();
    TreeSet<String> nodes = new TreeSet<>();
    for (String word : tokens.subList(1, tokens.size())) {
      List<String> named = locations.resolve(word);
      if (named.isEmpty()) {
        problems.add(
            "unknown node \"" + word + "\"" + Suggestions.hint(word, locations.knownNames()));
      }
      nodes.addAll(named);
    }
    FaultClass faultClass = parseFaultClass(tokens.get(0), problems);
    if (faultClass == null && tokens.size() > 1 && problems.isEmpty()) {
      problems.add("\"claim nothing\" takes no nodes; remove them or name a fault class");
    }
    if (!problems.isEmpty()) {
      throw new DrillSyntaxException(problems);
    }
    if (faultClass != null && !needsSpecificCause) {
      faultClass = faultClass.general().orElse(faultClass);
    }
    return new Claim(who, atNanos, faultClass, List.copyOf(nodes));
  }

  /** Confirms a claim, and says if its class can be a symptom. It does not depend on the faults. */
  public String receipt(Claim claim) {
    FaultClass claimed = claim.faultClass();
    String recorded = "recorded: " + claim.line();
    if (claimed == null || !needsSpecificCause) {
      return recorded;
    }
    if (claim.nodes().isEmpty()) {
      recorded +=
          "\nIf the fault is in one service or on some nodes, claim it again with their names.";
    }
    String specific =
        FaultTypes.classes().stream()
            .filter(each -> each.general().equals(Optional.of(claimed)))
            .map(FaultClass::label)
            .collect(Collectors.joining(" or "));
    if (specific.isEmpty() && !AnswerKey.SERVICE_SYMPTOMS.contains(claimed)) {
      return recorded;
    }
    return "%s\nThis means that %s. If the cause is %s, claim that as well."
        .formatted(
            recorded,
            claimed.description(),
            specific.isEmpty() ? "more specific (see man claim)" : specific);
  }

  private @Nullable FaultClass parseFaultClass(String word, List<String> problems) {
    List<String> meanings =
        FaultTypes.classes().stream()
            .filter(each -> each.aliases().contains(word))
            .map(FaultClass::label)
            .toList();
    if (needsSpecificCause && meanings.size() > 1) {
      problems.add(
          "\"%s\" can mean %s; claim one of those".formatted(word, String.join(" or ", meanings)));
    }
    Optional<FaultClass> known = FaultTypes.classNamed(word);
    if (known.isEmpty() && !word.equals(NOTHING)) {
      List<String> labels =
          new ArrayList<>(FaultTypes.classes().stream().map(FaultClass::label).toList());
      labels.add(NOTHING);
      problems.add(
          "unknown fault class \""
              + word
              + "\""
              + Suggestions.hint(word, labels)
              + " (man claim describes the classes: "
              + String.join(", ", labels)
              + ")");
    }
    return known.orElse(null);
  }
}
