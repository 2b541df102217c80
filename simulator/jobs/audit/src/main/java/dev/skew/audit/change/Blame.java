package dev.skew.audit.change;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.FileNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the edit that has caused each loss. It suspects the edits near the lines on which the loss
 * depends, and confirms a suspicion by auditing the files without that edit.
 */
final class Blame {

  /** Each trial is a whole audit. */
  private static final int MAX_TRIALS = 8;

  private static final int MAX_TRIALS_FOR_LOSS = 4;

  /** The distances of edits in other files, which rank after any number of lines. */
  private static final int NAMES_FILE = 1_000_000;

  private static final int ELSEWHERE = 2_000_000;

  private final Comparison comparison;
  private final List<Edit> edits;
  private final Function<Revision, Answers> audit;

  /** For an edit, the losses that remain without it. Never iterated. */
  private final IdentityHashMap<Edit, List<Loss>> trials = new IdentityHashMap<>();

  /** An edit with its losses. */
  record Cause(Edit edit, List<Loss> losses) {}

  Blame(Comparison comparison, List<Edit> edits, Function<Revision, Answers> audit) {
    this.comparison = comparison;
    this.edits = edits.stream().filter(Edit::hasEffect).toList();
    this.audit = audit;
  }

  /** Whether some file has changed. Otherwise, only source code can have caused a loss. */
  boolean hasSuspects() {
    return !edits.isEmpty();
  }

  List<Cause> causesOf(List<Loss> losses) {
    List<Cause> causes = new ArrayList<>();
    for (Loss loss : losses) {
      Edit edit = culpritOf(loss, causes);
      Optional<Cause> known = causes.stream().filter(each -> each.edit.equals(edit)).findFirst();
      if (known.isPresent()) {
        known.get().losses.add(loss);
      } else {
        causes.add(new Cause(edit, new ArrayList<>(List.of(loss))));
      }
    }
    return causes;
  }

  private Edit culpritOf(Loss loss, List<Cause> known) {
    if (edits.size() == 1) {
      return edits.get(0);
    }
    List<Edit> suspects = suspectsOf(loss);
    if (loss.kind() != Loss.Kind.REGRESSION || deletesFileOf(suspects.get(0), loss)) {
      return suspects.get(0);
    }
    Stream<Edit> candidates =
        Stream.concat(
            suspects.stream().filter(trials::containsKey),
            suspects.stream().limit(MAX_TRIALS_FOR_LOSS));
    Stream<Edit> ofSameAlerts =
        known.stream()
            .filter(
                cause ->
                    cause.losses.stream()
                        .anyMatch(each -> !Collections.disjoint(each.alerts(), loss.alerts())))
            .map(Cause::edit);
    return candidates.toList().stream()
        .filter(each -> isCuredWithout(each, loss))
        .findFirst()
        .or(ofSameAlerts::findFirst)
        .orElse(suspects.get(0));
  }

  private boolean deletesFileOf(Edit edit, Loss loss) {
    return edit.now().isEmpty()
        && byPath(loss.earlierLines(), comparison.before().revision())
            .containsKey(edit.version().path());
  }

  private boolean isCuredWithout(Edit edit, Loss loss) {
    if (!trials.containsKey(edit) && trials.size() < MAX_TRIALS) {
      Revision now = comparison.now().revision();
      Answers undone = audit.apply(now.withFiles(edit.undoIn(now.files())));
      trials.put(edit, new Comparison(comparison.before(), undone).losses());
    }
    List<Loss> remaining = trials.get(edit);
    return remaining != null && remaining.stream().noneMatch(loss::isLike);
  }

  /** All edits, the nearest first. */
  private List<Edit> suspectsOf(Loss loss) {
    Map<String, List<Integer>> earlier =
        byPath(loss.earlierLines(), comparison.before().revision());
    Map<String, List<Integer>> current = byPath(loss.currentLines(), comparison.now().revision());
    record Suspect(Edit edit, int distance) {}
    return edits.stream()
        .map(each -> new Suspect(each, distance(each, earlier, current)))
        .sorted(Comparator.comparingInt(Suspect::distance))
        .map(Suspect::edit)
        .toList();
  }

  private static Map<String, List<Integer>> byPath(List<Origin> lines, Revision revision) {
    Map<String, List<Integer>> byPath = new LinkedHashMap<>();
    lines.stream()
        .filter(Origin::isInFile)
        .distinct()
        .forEach(
            each ->
                byPath
                    .computeIfAbsent(revision.pathOf(each), key -> new ArrayList<>())
                    .add(each.line()));
    return byPath;
  }

  private static int distance(
      Edit edit, Map<String, List<Integer>> earlier, Map<String, List<Integer>> current) {
    String earlierPath = edit.before().orElse(edit.version()).path();
    String path = edit.version().path();
    return Stream.concat(
            earlier.getOrDefault(earlierPath, List.of()).stream()
                .flatMap(line -> edit.distanceBefore(earlierPath, line).stream()),
            current.getOrDefault(path, List.of()).stream()
                .flatMap(line -> edit.distanceNow(path, line).stream()))
        .min(Comparator.naturalOrder())
        .orElseGet(
            () ->
                earlier.keySet().stream()
                    .mapToInt(each -> distanceToFile(edit, each))
                    .min()
                    .orElse(ELSEWHERE));
  }

  /** A mount or an entry of a kustomization names the file or its directory. */
  private static int distanceToFile(Edit edit, String path) {
    boolean isNamed = Stream.of(FileNames.lastTwo(path).split("/", -1)).anyMatch(edit::mentions);
    return (isNamed ? NAMES_FILE : ELSEWHERE) - FileNames.sharedDepth(edit.version().path(), path);
  }
}
