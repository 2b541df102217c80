package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.drill.Components.Component;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses claims and validates them against a scenario's cluster. */
public final class ClaimReader {

  private static final String NOTHING = "nothing";
  private static final String FOR = "--for";

  /** The maximum length of a shell line. */
  private static final int MAX_LENGTH = 4_096;

  private final Scenario scenario;
  private final FaultLocations locations;
  private final boolean needsSpecificCause;

  public ClaimReader(Scenario scenario) {
    this(scenario, Drills.scoresJudgment(scenario));
  }

  /** A reader that keeps a specific cause, as in a course drill, whatever the scenario. */
  public static ClaimReader keepingCauses(Scenario scenario) {
    return new ClaimReader(scenario, /* needsSpecificCause= */ true);
  }

  private ClaimReader(Scenario scenario, boolean needsSpecificCause) {
    this.scenario = scenario;
    this.locations = new FaultLocations(scenario);
    this.needsSpecificCause = needsSpecificCause;
  }

  /** The help of the {@code claim} command, with every fault class. */
  public static String usage() {
    StringBuilder text =
        new StringBuilder("claim                list the components of this system\n");
    text.append("claim --for NAME     list what can be wrong with one; this is not a claim\n");
    text.append("claim CLASS NODES    such as: claim partition etcd-3,etcd-4\n");
    text.append("claim CLASS SERVICE  such as: claim bad-release orders\n");
    text.append("claim nothing        the cluster is healthy\n\n");
    text.append(
        "Name the cause, not a symptom. An indented class is more specific than the one above.\n");
    return text + describe(FaultTypes.classes());
  }

  private static String describe(List<FaultClass> classes) {
    StringBuilder text = new StringBuilder();
    for (FaultClass each : classes) {
      String label =
          (each.general().filter(classes::contains).isPresent() ? "  " : "") + each.label();
      String aliases =
          each.aliases().isEmpty() ? "" : " (" + String.join(", ", each.aliases()) + ")";
      text.append(
              "  %-22s %s".formatted(label, (each.description() + aliases).strip()).stripTrailing())
          .append('\n');
    }
    return text.toString();
  }

  /** Whether the arguments of {@code claim} ask for a list instead of making a claim. */
  public static boolean isQuestion(List<String> words) {
    return words.isEmpty() || words.get(0).equals(FOR);
  }

  /** Lists the components, or what can be wrong with one of them. */
  public ShellAnswer answer(List<String> question) {
    List<Component> all = Components.of(scenario);
    if (question.isEmpty()) {
      Map<Components.Kind, String> rows = new TreeMap<>();
      all.forEach(each -> rows.merge(each.kind(), each.name(), (a, b) -> a + " " + b));
      StringBuilder text = new StringBuilder();
      rows.forEach((kind, row) -> text.append("%-12s%s\n".formatted(kind.label(), row)));
      return ShellAnswer.of(text + "\nNext: claim --for NAME lists what can be wrong with one.");
    }
    if (question.size() != 2) {
      return ShellAnswer.failure(2, "claim: --for takes one component; claim alone lists them");
    }
    String word = question.get(1);
    List<String> meant = locations.resolveClaimed(word);
    return Stream.concat(
            all.stream().filter(each -> each.name().equals(word)),
            all.stream()
                .filter(
                    each ->
                        !meant.isEmpty() && meant.equals(locations.resolveClaimed(each.name()))))
        .findFirst()
        .map(each -> ShellAnswer.of(describe(each.classes()) + "\nNext: claim CLASS " + word))
        .orElseGet(() -> ShellAnswer.failure(2, "claim: " + unknown(word)));
  }

  private String unknown(String word) {
    return "unknown node \"" + word + "\"" + Suggestions.hint(word, locations.knownNames());
  }

  /**
   * Parses {@code partition etcd-3,etcd-4}, {@code mixed-versions store} or {@code nothing}.
   *
   * @param text a fault class and nodes or node kinds, separated by commas or spaces
   * @throws DrillInputException with every unknown word and the closest known ones
   */
  public Claim read(String who, long atNanos, String text) throws DrillInputException {
    if (text.length() > MAX_LENGTH) {
      throw new DrillInputException(
          List.of(
              "a claim is limited to %d characters, got %d".formatted(MAX_LENGTH, text.length())));
    }
    if (text.chars().anyMatch(each -> Character.isISOControl(each) && each != '\t')) {
      throw new DrillInputException(List.of("a claim must not contain control characters"));
    }
    List<String> tokens =
        Arrays.stream(text.strip().split("[\\s,]+")).filter(word -> !word.isEmpty()).toList();
    if (tokens.isEmpty()) {
      throw new DrillInputException(
          List.of(
              "empty claim; expected a fault class and nodes, such as partition etcd-3,etcd-4; man claim lists the classes"));
    }
    List<String> problems = new ArrayList<>();
    TreeSet<String> nodes = new TreeSet<>();
    int classWords = namesClassInTwoWords(tokens) ? 2 : 1;
    List<String> named = tokens.stream().skip(classWords).map(locations::inScenario).toList();
    for (String word : named) {
      if (!isComponent(word)) {
        problems.add(unknown(word));
      }
      nodes.addAll(locations.resolveClaimed(word));
    }
    FaultClass faultClass =
        parseFaultClass(String.join(" ", tokens.subList(0, classWords)), problems);
    if (faultClass == null && tokens.size() > 1 && problems.isEmpty()) {
      problems.add("\"claim nothing\" takes no nodes; remove them or name a fault class");
    }
    if (!problems.isEmpty()) {
      throw new DrillInputException(problems);
    }
    if (faultClass != null && !needsSpecificCause) {
      faultClass = faultClass.general().orElse(faultClass);
    }
    boolean keepsNames = ModelFeature.CLOSE_CLAIMS.isIn(scenario.model());
    return new Claim(
        who,
        atNanos,
        faultClass,
        List.copyOf(nodes),
        List.copyOf(keepsNames ? new TreeSet<>(named) : nodes));
  }

  /** Whether a claim begins as {@code disk full} does, where its second word is not a node. */
  private boolean namesClassInTwoWords(List<String> tokens) {
    if (tokens.size() < 2 || tokens.get(0).equals(NOTHING) || isComponent(tokens.get(1))) {
      return false;
    }
    return FaultTypes.classNamed(tokens.get(0) + "-" + tokens.get(1)).isPresent()
        || (FaultTypes.classNamed(tokens.get(0)).isEmpty()
            && !isComponent(tokens.get(0))
            && new NearClasses().isTerm(tokens.get(1)));
  }

  private boolean isComponent(String word) {
    return !locations.resolveClaimed(word).isEmpty() || Components.SHARED.containsKey(word);
  }

  /** Confirms a claim, and says if its class can be a symptom. It does not depend on the faults. */
  public String receipt(Claim claim) {
    FaultClass claimed = claim.faultClass();
    ComposeFacts compose = ComposeFacts.of(scenario);
    List<String> ownNames = claim.named().stream().map(compose::ownName).toList();
    String recorded =
        "recorded: "
            + new Claim(claim.who(), claim.atNanos(), claimed, claim.nodes(), ownNames).line();
    if (claimed == null || !needsSpecificCause) {
      return recorded;
    }
    if (claim.nodes().isEmpty()) {
      recorded +=
          "\nIf the fault is in one service or on some nodes, claim it again with their names.";
    } else if (meansPrimary(claim)) {
      recorded +=
          "\nA database stands for its primary. If a replica is at fault, claim it again with its name.";
    } else if (claim.named().size() == 1
        && claim.nodes().size() > 1
        && !claimed.equals(FaultClass.VERSIONS)) {
      recorded +=
          "\nThis names all %d nodes. If only some are at fault, claim it again with their names."
              .formatted(claim.nodes().size());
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

  private boolean meansPrimary(Claim claim) {
    return ModelFeature.REPAIR_SCORING.isIn(scenario.model())
        && claim.named().size() == 1
        && FaultLocations.isDatabase(claim.named().get(0));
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
      problems.add("unknown fault class \"%s\"%s".formatted(word, advice(word)));
    }
    return known.orElse(null);
  }

  private String advice(String unknownClass) {
    if (!locations.resolveClaimed(unknownClass).isEmpty()) {
      return "; claim --for %s lists what can be wrong with it".formatted(unknownClass);
    }
    List<String> meant =
        Suggestions.closest(unknownClass, List.of(NOTHING))
            .map(List::of)
            .orElseGet(() -> new NearClasses().meantBy(unknownClass));
    return (meant.isEmpty() ? "" : "; did you mean %s?".formatted(String.join(" or ", meant)))
        + " (man claim describes the classes)";
  }
}
