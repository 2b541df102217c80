package dev.skew.alerts.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.FaultModel;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Searches the built-in unsafe scenarios and their twins without their timelines. A bug is found if
 * a finding violates the scenario's own claim with at most three injections, so a repeated entry
 * does not count. {@code -Dskew.searched=REGEX} selects files, and {@code -Dskew.runs=N} limits the
 * runs of each.
 */
class RediscoveryIT {

  private static final Path SCENARIOS = Checkout.path("scenarios");
  private static final Pattern SELECTED = Pattern.compile(System.getProperty("skew.searched", ""));
  private static final int RUNS = Integer.getInteger("skew.runs", 500);
  private static final int MAX_FAULTS = 3;

  private static final List<String> FOUND =
      List.of(
          "asynchronous-failover",
          "byzantine-undetected",
          "byzantine-unmasked",
          "client-clock",
          "commit-wait",
          "double-vote-odd-group",
          "double-vote-undetected",
          "fsync-skipped",
          "lease-reads-after-pause",
          "lease-reads-under-drift",
          "logical-clocks",
          "lost-update",
          "outdated-standby",
          "partial-quorum",
          "paused-lock-holder",
          "periodic-commit-log",
          "semi-sync-fallback",
          "serializable-reads",
          "sloppy-quorum",
          "votes-not-persisted");

  /**
   * Bugs of a system that the search does not find, with the reason. A claim about availability
   * needs a bound that the twin meets under whole families of faults.
   */
  private static final Map<String, String> MISSED =
      Map.of(
          "gossip-hides-partition", "other partitions make the twin's reads fail as well",
          "leader-without-quorum", "other partitions block the twin's writes as well",
          "metastable-overload", "a fault that ends late leaves the twin overloaded as well",
          "rejoining-member", "faults of the leader cause as many elections in the twin",
          "unstable-leader", "faults of the leader cause as many elections in the twin",
          "version-skew-injection", "the search deploys no releases");

  /** Scenarios that show no bug of a system, with the reason. */
  private static final Map<String, String> NOT_APPLICABLE =
      Map.of(
          "constrained-election", "the twin differs only in when its writes meet the fault",
          "leap-second", "the twin differs only in its fault, a smear instead of a step",
          "promoted-minority", "the twin differs only in its command, which lacks --force",
          "slow-disk", "the twin differs only in which member has the fault",
          "split-brain-without-replay", "split-brain-runbook differs only in its commands");

  /** This twin avoids a step of the clock, which the search injects, and would not survive one. */
  private static final String UNGUARDED_TWIN = "leap-second";

  private static final String NO_STALE_READS =
      "{ measure: stale-reads, comparator: equal, value: 0 }";

  /** The claims that are no invariant. Each twin has to meet the same bound. */
  private static final Map<String, String> BOUNDS =
      Map.of(
          "partial-quorum", NO_STALE_READS,
          "serializable-reads", NO_STALE_READS,
          "sloppy-quorum", NO_STALE_READS);

  @Test
  void everyUnsafeScenarioIsAccountedFor() throws IOException {
    assertThat(
            Stream.of(FOUND, MISSED.keySet(), NOT_APPLICABLE.keySet())
                .flatMap(each -> each.stream()))
        .containsExactlyInAnyOrderElementsOf(names("unsafe"));
    for (String name : FOUND) {
      assertThat(claim("unsafe", name).isStated()).as(name).isTrue();
    }
  }

  @Test
  void twinsHaveTheSameFaultModel() throws IOException {
    List<String> pairs = names("safe").stream().filter(names("unsafe")::contains).toList();

    assertThat(pairs).isNotEmpty();
    for (String name : pairs) {
      assertThat(FaultModel.of(claim("safe", name).scenario()))
          .as(name)
          .isEqualTo(FaultModel.of(claim("unsafe", name).scenario()));
    }
  }

  @TestFactory
  @Tag("soak") // KnownBugsIT finds some of these by default
  @Tag(Soak.LONG)
  Stream<DynamicTest> aBugIsFoundAndShrunk() {
    return selected("unsafe", FOUND)
        .map(name -> DynamicTest.dynamicTest("unsafe/" + name, () -> findBug(name)));
  }

  @TestFactory
  @Tag("soak")
  @Tag(Soak.LONG)
  Stream<DynamicTest> aSafeTwinHasNoFinding() throws IOException {
    return selected("safe", names("safe"))
        .filter(name -> !name.equals(UNGUARDED_TWIN))
        .map(name -> DynamicTest.dynamicTest("safe/" + name, () -> findNothing(name)));
  }

  private static void findBug(String name) throws IOException, BadFileException {
    Claim claim = claim("unsafe", name);
    Predicate<Finding> isBug = each -> claim.isViolatedBy(each) && isSmall(each);

    List<Finding> findings = claim.search(RUNS, isBug).findings();

    findings.forEach(each -> System.out.println("unsafe/" + name + ": " + describe(each)));
    assertThat(findings).as(name).anyMatch(isBug);
  }

  private static void findNothing(String name) throws IOException, BadFileException {
    SearchResult result = claim("safe", name).search(RUNS, finding -> true);

    assertThat(result.findings())
        .as(name)
        .map(each -> describe(each) + "\n" + each.scenario())
        .isEmpty();
  }

  private static boolean isSmall(Finding finding) {
    return finding.faults().size() <= MAX_FAULTS
        && Searches.file(finding.scenario()).scenario().timeline().stream()
            .allMatch(each -> each.repeat() == null);
  }

  private static String describe(Finding finding) {
    return "run %d, seed %d, %s: %s"
        .formatted(
            finding.firstRun(),
            finding.seed(),
            finding.violation().description(),
            finding.faults());
  }

  private static Claim claim(String folder, String name) throws IOException {
    return Claim.of(
        Files.readString(SCENARIOS.resolve(folder).resolve(name + ".yaml")),
        Optional.ofNullable(BOUNDS.get(name)));
  }

  private static Stream<String> selected(String folder, List<String> names) {
    return names.stream().filter(name -> SELECTED.matcher(folder + "/" + name).find());
  }

  private static List<String> names(String folder) throws IOException {
    try (Stream<Path> files = Files.list(SCENARIOS.resolve(folder))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".yaml"))
          .map(name -> name.replace(".yaml", ""))
          .sorted()
          .toList();
    }
  }
}
