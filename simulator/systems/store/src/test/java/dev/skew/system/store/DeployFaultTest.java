package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.DeployFault.Ratio;
import dev.skew.world.fault.DeployFault.Whole;
import dev.skew.world.fault.FakeScope;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.RecordingFaultTargets;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Feasibility;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import dev.skew.world.version.DeployPlan.Change;
import dev.skew.world.version.Release;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing, steps, aborts and rollbacks of deploys. */
class DeployFaultTest {

  private static final Version OLD = new Version(2, 1, 0);
  private static final Version NEW = new Version(2, 2, 0);

  private final RecordingFaultTargets world = new RecordingFaultTargets();
  private final Installations stores = new Installations(6, world.queue());

  DeployFaultTest() {
    world.join(stores.members());
    world.provide(stores);
  }

  @Test
  void mixedDeployFromTheChaosMenuParses() throws FaultSyntaxException {
    FaultCommand command = command("chaos deploy --version mixed --ratio 50:50");

    assertThat(command)
        .isEqualTo(
            FaultCommand.of(
                new DeployFault(Whole.MIXED, new Ratio(50, 50), 0, DeployFault.DEFAULT_PACE, false),
                NodeSelector.ALL));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos deploy --version v2.2.0",
        "chaos deploy --version v2.2.0 --nodes 10%",
        "chaos deploy --version v2.2.0 --canary 10% --pace 30s --force --nodes 4 --region local",
        "chaos deploy --version mixed",
        "chaos deploy --version mixed --ratio 70:30",
        "chaos deploy --rollback --pace 0s"
      })
  void commandsRoundTrip(String line) throws FaultSyntaxException {
    assertThat(FaultGrammar.render(command(line))).isEqualTo(line);
  }

  @Test
  void aDeployThatChangesANodeTwiceStopsTheRun() {
    Change change = new Change(stores.members().get(0).id(), NEW);

    assertThatThrownBy(() -> new DeployHistory().startDeploy(List.of(change, change), stores))
        .isInstanceOf(AssertionError.class)
        .hasMessage("deploy 1 changes a node twice");
  }

  @Test
  void aRollingDeployRestartsOneNodeAtATimeAtItsPace() {
    run("chaos deploy --version v2.2.0 --nodes store-0,store-1,store-2 --pace 5s");

    assertThat(world.lines("crash", "restart"))
        .containsExactly(
            "1s crash store-0 KILL",
            "2s restart store-0",
            "7s500ms crash store-1 KILL",
            "8s500ms restart store-1",
            "14s crash store-2 KILL",
            "15s restart store-2");
    assertThat(world.lines("fault-cleared")).hasSize(1);
    assertThat(stores.installed.values()).containsExactly(NEW, NEW, NEW, OLD, OLD, OLD);
  }

  @Test
  void canariesAreRestartedTogetherAndBeforeTheOthers() {
    run("chaos deploy --version v2.2.0 --canary 34% --nodes store-0,store-1,store-2,store-3");

    assertThat(world.lines("crash"))
        .containsExactly(
            "1s crash store-0 KILL",
            "1s crash store-1 KILL",
            "12s500ms crash store-2 KILL",
            "24s crash store-3 KILL");
  }

  @Test
  void mixedDeployRestartsItsNodesTogetherWithTheNextRelease() {
    run("chaos deploy --version mixed --ratio 50:50");

    assertThat(world.lines("crash")).hasSize(3).allMatch(line -> line.startsWith("1s "));
    assertThat(stores.installed.values()).containsOnly(OLD, NEW).filteredOn(NEW::equals).hasSize(3);
  }

  @Test
  void deployIsRejectedWhileANodeIsDown() {
    run("chaos node crash --nodes store-5", "chaos deploy --version v2.2.0");

    assertThat(world.lines("fault-refused"))
        .containsExactly("2s fault-refused store-5 is down; use --force to deploy anyway");
    assertThat(stores.installed.values()).containsOnly(OLD);
  }

  @Test
  void aNodeThatGoesDownStopsADeployBeforeTheNextStep() {
    run(
        "chaos deploy --version v2.2.0 --pace 10s && sleep 5s"
            + " && chaos node crash --nodes store-5 --duration 1m");

    assertThat(world.lines("fault-refused"))
        .containsExactly(
            "12s500ms fault-refused stopped after step 1 of 6: store-5 is down; use"
                + " --force to deploy anyway");
    assertThat(stores.installed.values()).containsExactly(NEW, OLD, OLD, OLD, OLD, OLD);
  }

  @Test
  void forcedDeployInstallsOnANodeThatIsDown() {
    run("chaos node crash --nodes store-5", "chaos deploy --version v2.2.0 --force --pace 0s");

    assertThat(world.lines("crash")).noneMatch(line -> line.endsWith("2s crash store-5 KILL"));
    assertThat(stores.installed.values()).containsOnly(NEW);
  }

  @Test
  void aRollbackUndoesTheLastDeployOnItsNodesOnly() {
    run(
        "chaos deploy --version v2.2.0 --pace 0s && sleep 30s"
            + " && chaos deploy --version v2.3.0 --nodes store-0 && sleep 30s"
            + " && chaos deploy --rollback");

    assertThat(stores.installed.values()).containsOnly(NEW);
    assertThat(world.lines("crash")).hasSize(6 + 1 + 1);
  }

  @Test
  void rollbackDuringADeployStopsAndRevertsIt() {
    run("chaos deploy --version v2.2.0 && sleep 25s && chaos deploy --rollback --pace 0s");

    assertThat(world.lines("crash"))
        .containsExactly(
            "1s crash store-0 KILL",
            "12s500ms crash store-1 KILL",
            "24s crash store-2 KILL",
            "26s crash store-0 KILL",
            "27s500ms crash store-1 KILL",
            "29s crash store-2 KILL");
    assertThat(world.lines("fault-cleared")).hasSize(2).first().asString().startsWith("26s ");
    assertThat(stores.installed.values()).containsOnly(OLD);
  }

  @Test
  void rollbackReturnsToTheTargetOfAnInterruptedDeploy() {
    run(
        "chaos deploy --version v2.2.0 && sleep 25s"
            + " && chaos deploy --version v2.3.0 && sleep 2m && chaos deploy --rollback");

    assertThat(stores.installed.values()).containsOnly(NEW);
  }

  @Test
  void rollbackOfARepeatedDeployRevertsBoth() {
    run(
        "chaos deploy --version v2.2.0 && sleep 25s"
            + " && chaos deploy --version v2.2.0 --pace 0s && sleep 2m && chaos deploy --rollback");

    assertThat(stores.installed.values()).containsOnly(OLD);
  }

  @Test
  void deployWaitsForARestartOfThePreviousDeploy() {
    run("chaos deploy --version v2.2.0 && sleep 500ms && chaos deploy --rollback --pace 3s");

    assertThat(world.lines("fault-refused")).isEmpty();
    assertThat(world.lines("crash", "restart"))
        .containsExactly(
            "1s crash store-0 KILL",
            "2s restart store-0",
            "5s crash store-0 KILL",
            "6s restart store-0");
  }

  @Test
  void deployingTheInstalledVersionCancelsAPendingUpgrade() {
    run(
        "chaos deploy --version v2.2.0 && sleep 5s"
            + " && chaos deploy --version v2.1.0 --nodes store-5");

    assertThat(world.lines("fault-refused")).isEmpty();
    assertThat(world.lines("fault-cleared")).hasSize(2).allMatch(line -> line.startsWith("6s "));
    assertThat(stores.installed.values()).containsExactly(NEW, OLD, OLD, OLD, OLD, OLD);
  }

  @Test
  void deploysToDifferentNodesRunInParallel() {
    run(
        "chaos deploy --version v2.2.0 --nodes store-0,store-1 && sleep 3s"
            + " && chaos deploy --version v2.2.0 --nodes store-2,store-3 && sleep 1m"
            + " && chaos deploy --rollback");

    assertThat(world.lines("crash")).hasSize(4 + 4);
    assertThat(stores.installed.values()).containsOnly(OLD);
  }

  @Test
  void noOpDeployIsRejected() {
    run("chaos deploy --version v2.1.0", "chaos deploy --rollback");

    assertThat(world.lines("fault-refused"))
        .containsExactly(
            "1s fault-refused the selected nodes already run v2.1.0",
            "2s fault-refused no previous version to roll back to");
  }

  @Test
  void aRollbackIsANewerDeployOfTheOlderVersion() {
    run(
        "chaos deploy --version v2.2.0 --nodes store-0 && sleep 30s"
            + " && chaos deploy --rollback --nodes store-0");

    assertThat(stores.revisions).containsExactly(new Revision(1, NEW), new Revision(2, OLD));
    assertThat(stores.revisions.get(1).isNewerThan(stores.revisions.get(0))).isTrue();
  }

  @Test
  void nodeUpgradedThroughBeaconsIsNotRestartedAgain() {
    stores.adoptVersionsOn(new NodeId(11, "store-1"));

    run("chaos deploy --version v2.2.0 --nodes store-0,store-1,store-2 --pace 0s");

    assertThat(world.lines("crash")).hasSize(2).noneMatch(line -> line.contains("store-1"));
  }

  @Test
  void unlistedVersionIsRejected() {
    world.provide(settingsWith(OLD, NEW));

    run(
        "chaos deploy --version v9.0.0",
        "chaos deploy --version v2.2.0 --pace 0s && sleep 30s && chaos deploy --version mixed");

    assertThat(world.lines("fault-refused").get(0))
        .isEqualTo("1s fault-refused unknown release \"v9.0.0\"; expected one of v2.1.0, v2.2.0");
    assertThat(world.lines("fault-refused").get(1))
        .endsWith("no release is newer than v2.2.0; available releases: v2.1.0, v2.2.0");
  }

  @Test
  void mixedDeployUsesTheNextListedRelease() {
    Version later = new Version(3, 0, 0);
    world.provide(settingsWith(OLD, later));

    run("chaos deploy --version mixed");

    assertThat(stores.installed.values()).containsOnly(OLD, later);
  }

  @Test
  void ratioThatLeavesNoOldNodeIsRejectedBeforeAndDuringTheRun() throws FaultSyntaxException {
    String reason =
        "ratio 1:99 leaves none of the 6 store nodes on the old version; use 1:5 to" + " keep one";

    run("chaos deploy --version mixed --ratio 1:99");

    assertThat(world.lines("fault-refused")).containsExactly("1s fault-refused " + reason);
    assertThat(
            Feasibility.refusals(
                FaultGrammar.parse("chaos deploy --version mixed --ratio 1:99"),
                FakeScope.of(stores.members())))
        .containsExactly(reason);
  }

  @Test
  void clearedDeployStopsAndLeavesNoNodeDown() {
    run("chaos deploy --version v2.2.0 && sleep 500ms && chaos clear");

    assertThat(world.lines("crash", "restart"))
        .containsExactly("1s crash store-0 KILL", "2s restart store-0");
  }

  @Test
  void deployWithoutStoreNodesIsRejectedBeforeTheRun() throws FaultSyntaxException {
    FaultScript script = FaultGrammar.parse("chaos deploy --version v2.2.0");

    assertThat(Feasibility.refusals(script, FakeScope.of(new RecordingFaultTargets().members())))
        .containsExactly("a deploy requires nodes of role store; the topology has none");
  }

  /** Runs the commands one second apart, then runs for up to ten minutes. */
  private void run(String... lines) {
    for (int i = 0; i < lines.length; i++) {
      try {
        world.schedule(TimelineEntry.at(Duration.ofSeconds(i + 1L), FaultGrammar.parse(lines[i])));
      } catch (FaultSyntaxException e) {
        throw new IllegalArgumentException(lines[i], e);
      }
    }
    world.runUntil(Duration.ofNanos(600 * SimTime.SECOND));
  }

  private static FaultCommand command(String line) throws FaultSyntaxException {
    return FaultGrammar.parse(line).steps().get(0).command();
  }

  /** The default settings with a table of releases. */
  private static StoreSettings settingsWith(Version... versions) {
    StoreSettings defaults = StoreSettings.DEFAULT;
    List<Release> releases = Stream.of(versions).map(Release::plain).toList();
    return new StoreSettings(
        defaults.keyspaces(),
        defaults.vnodes(),
        defaults.writeTimeout(),
        defaults.readTimeout(),
        defaults.repair(),
        defaults.commitLog(),
        defaults.uncertainty(),
        defaults.byzantine(),
        new StoreSettings.Software(defaults.software().beacons(), releases));
  }

  /** Fake store nodes and their installed versions. */
  private static final class Installations implements DeployTargets {

    private final TreeMap<NodeId, Version> installed = new TreeMap<>();
    private final List<Revision> revisions = new ArrayList<>();
    private final Rollouts rollouts;
    private @Nullable NodeId adopter;

    Installations(int count, EventQueue queue) {
      rollouts = new Rollouts(queue, this);
      for (int i = 0; i < count; i++) {
        installed.put(new NodeId(10 + i, "store-" + i), OLD);
      }
    }

    /** Makes a node adopt every version installed on any node, as beacons do. */
    void adoptVersionsOn(NodeId node) {
      adopter = node;
    }

    List<FaultTargets.Member> members() {
      return installed.keySet().stream()
          .map(id -> new FaultTargets.Member(id, StoreSystem.ROLE, new Region("local")))
          .toList();
    }

    @Override
    public Version installed(NodeId node) {
      return installed.getOrDefault(node, OLD);
    }

    @Override
    public void install(NodeId node, Revision revision) {
      installed.put(node, revision.version());
      revisions.add(revision);
      if (adopter != null) {
        installed.put(adopter, revision.version());
      }
    }

    @Override
    public Rollouts rollouts() {
      return rollouts;
    }
  }
}
