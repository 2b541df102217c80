package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scene.StepQuery.Follow;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.testkit.Checkout;
import dev.skew.world.network.NetworkEvent;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.topology.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the steps of the cluster view against the trace of a run that nothing else observes. */
class SceneStepsIT {

  private static final String ETCD =
      """
      name: raft
      duration: 12s
      topology: { nodes: [{ role: etcd, count: 5 }, { role: client }] }
      links: { default: { latency: 15ms } }
      workloads:
        - { name: config, target: consensus, open: { rate: 10/s, sessions: 10 }, mix: { write: 1 } }
      """;

  private static final String STORE =
      """
      name: clocks
      duration: 12s
      topology: { nodes: [{ role: store, count: 3 }, { role: client }] }
      store: { keyspaces: [{ name: carts, versioning: last-write-wins }] }
      workloads:
        - { name: carts, target: store, open: { rate: 5/s, sessions: 6 }, keys: { keyspace: carts, count: 1 }, mix: { write: 1 } }
      """;

  private static final String MYSQL =
      """
      name: lag
      duration: 12s
      topology: { nodes: [{ role: mysql, count: 3 }, { role: client }] }
      workloads:
        - { name: orders, target: replicas, open: { rate: 5/s }, mix: { write: 1 } }
      """;

  private static final String POSTGRES =
      """
      name: standbys
      duration: 12s
      topology: { nodes: [{ role: postgres, count: 3 }, { role: client }] }
      workloads:
        - { name: orders, target: postgres, open: { rate: 5/s }, mix: { write: 1 } }
      """;

  private static final long FAULT_NANOS = 5 * SimTime.SECOND;
  private static final long CUT_NANOS = 4 * SimTime.SECOND;

  private record Ballot(NodeId voter, long term) {}

  private record Vote(NodeId candidate, long atNanos) {}

  private record PreVote(Ballot ballot, NodeId candidate) {}

  private record Arrival(NodeId from, NodeId to, long atNanos) {}

  /** What the trace says about a run. */
  private static final class Facts implements RunListener {
    final RunRequest request;
    final Map<Ballot, Vote> votes = new HashMap<>();
    final Map<PreVote, Long> preVoteNanos = new HashMap<>();
    final List<Arrival> arrivals = new ArrayList<>();
    final List<Checkpoint> checkpoints = new ArrayList<>();

    Facts(String scenario, long seed, TimedCommand... commands) throws ScenarioException {
      request =
          new RunRequest(
              ScenarioReader.read("test.yaml", scenario),
              seed,
              List.of(commands),
              OptionalLong.empty());
      new Simulation().run(request, this);
    }

    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
      checkpoints.add(checkpoint);
    }

    @Override
    public Optional<TraceListener> traceListener() {
      return Optional.of(this::onEvent);
    }

    private void onEvent(long atNanos, TraceEvent event) {
      if (event instanceof NetworkEvent.MessageDelivered message) {
        arrivals.add(new Arrival(message.from(), message.to(), atNanos));
      } else if (event instanceof EtcdLogged logged) {
        if (logged.notice() instanceof RaftNotice.VoteDecided vote && vote.granted()) {
          onVote(new Ballot(logged.node(), vote.term()), vote.candidate(), vote.preVote(), atNanos);
        } else if (logged.notice() instanceof RaftNotice.CampaignStarted campaign) {
          Ballot own = new Ballot(logged.node(), campaign.term() + 1);
          onVote(own, logged.node(), campaign.preVote(), atNanos);
        }
      }
    }

    private void onVote(Ballot ballot, NodeId candidate, boolean isPreVote, long atNanos) {
      if (isPreVote) {
        preVoteNanos.putIfAbsent(new PreVote(ballot, candidate), atNanos);
      } else {
        votes.putIfAbsent(ballot, new Vote(candidate, atNanos));
      }
    }

    List<SceneStep> after(String role, long nanos, Follow follow) {
      return steps(new StepQuery(role, nanos, true, follow, ""));
    }

    /** Also checks that recording leaves the trace hash unchanged. */
    List<SceneStep> steps(StepQuery query) {
      StepRecorder recorder = new StepRecorder(request.scenario(), query);
      Report report = new Simulation().run(request, recorder);
      assertThat(checkpoints).extracting(Checkpoint::hash).contains(report.traceHash());
      assertThat(recorder.steps()).isNotEmpty();
      return recorder.steps();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void noMessageCrossesACutLinkAndNoMemberVotesTwiceInATerm(long seed) throws ScenarioException {
    Random random = new Random(seed);
    List<String> names = new ArrayList<>(IntStream.range(0, 5).mapToObj(i -> "etcd-" + i).toList());
    Collections.shuffle(names, random);
    List<String> minority = names.subList(0, 2);
    long cutAt = FAULT_NANOS + random.nextLong(SimTime.SECOND);
    Facts facts =
        new Facts(
            ETCD,
            seed,
            new TimedCommand(
                cutAt,
                "chaos network partition --duration 4s --nodes " + String.join(",", minority)));

    for (Follow follow : List.of(Follow.LEADERSHIP, Follow.WRITES, Follow.ALL)) {
      for (SceneStep step : facts.after("etcd", cutAt, follow)) {
        boolean isCut = step.atNanos() < cutAt + CUT_NANOS;
        assertThat(step.links().stream().anyMatch(TouchedLink::isCut)).isEqualTo(isCut);
        step.sender().ifPresent(sender -> assertJustArrived(facts, sender, step));
        step.sender()
            .filter(sender -> isCut && names.contains(sender.name()))
            .ifPresent(
                sender ->
                    assertThat(minority.contains(sender.name()))
                        .as(step.sentence())
                        .isEqualTo(minority.contains(step.node().name())));
        step.scene().nodes().forEach(node -> assertVotesWereCast(facts, node, step));
      }
    }
  }

  private static void assertJustArrived(Facts facts, NodeId sender, SceneStep step) {
    assertThat(facts.arrivals)
        .as(step.sentence())
        .anyMatch(
            each ->
                each.from().equals(sender)
                    && each.to().equals(step.node())
                    && each.atNanos() <= step.atNanos()
                    && each.atNanos() > step.atNanos() - 20 * SimTime.MILLISECOND);
  }

  /** Every vote that is drawn or counted is the voter's first of its term in the trace. */
  private static void assertVotesWereCast(Facts facts, SceneNode node, SceneStep step) {
    long term = Objects.requireNonNull(node.consensus()).term();
    Internals.Voter voter = internals(step, node.id(), Internals.Voter.class);
    Function<NodeId, Optional<NodeId>> cast =
        member ->
            Optional.ofNullable(facts.votes.get(new Ballot(member, term)))
                .filter(each -> each.atNanos() <= step.atNanos())
                .map(Vote::candidate);
    voter.vote().ifPresent(candidate -> assertThat(cast.apply(node.id())).contains(candidate));
    boolean countsPreVotes =
        Objects.requireNonNull(node.consensus()).role().equals("pre-candidate");
    for (NodeId member : voter.granted()) {
      if (countsPreVotes) {
        assertThat(facts.preVoteNanos.get(new PreVote(new Ballot(member, term + 1), node.id())))
            .isLessThanOrEqualTo(step.atNanos());
      } else {
        assertThat(cast.apply(member)).contains(node.id());
      }
    }
  }

  @Test
  void anElectionIsToldWithoutHeartbeatsAndAlikeInBothDirections() throws ScenarioException {
    Facts facts =
        new Facts(ETCD, 1, new TimedCommand(FAULT_NANOS, "chaos node crash --nodes leader"));

    List<SceneStep> steps = facts.after("etcd", FAULT_NANOS, Follow.AUTO);

    assertThat(steps.get(0).sentence()).contains("election timer", "before it raises its term");
    SceneStep campaign =
        steps.stream()
            .filter(each -> each.sentence().contains("votes for itself"))
            .findFirst()
            .orElseThrow();
    assertThat(campaign.sentence()).contains("needs 3 of 5");
    assertThat(internals(campaign, campaign.node(), Internals.Voter.class).vote())
        .contains(campaign.node());
    assertThat(steps)
        .extracting(SceneStep::sentence)
        .noneMatch(each -> each.contains("heartbeat"))
        .anyMatch(each -> each.contains("3 of 5, a majority, so it becomes the leader"));
    assertThat(steps.get(0).scene().nodes())
        .filteredOn(each -> each.consensus() != null)
        .extracting(SceneNode::version)
        .containsOnly("3.5.17");
    assertThat(facts.steps(new StepQuery("etcd", 12 * SimTime.SECOND, false, Follow.AUTO, "")))
        .containsSequence(steps);
  }

  @Test
  void aLeaderInAMinorityCommitsNothing() throws IOException, ScenarioException {
    String scenario =
        Files.readString(Checkout.path("scenarios/plain-cluster.yaml")).replace("150s", "25s");
    long cutAt = 20 * SimTime.SECOND;
    Facts facts =
        new Facts(
            scenario, 1, new TimedCommand(cutAt, "chaos network partition --nodes etcd-0,etcd-4"));

    List<SceneStep> steps = facts.after("etcd", cutAt, Follow.WRITES);

    assertThat(
            steps.stream()
                .map(
                    each ->
                        Objects.requireNonNull(each.scene().nodes().get(0).consensus())
                            .commitIndex())
                .distinct())
        .hasSize(1);
    assertThat(steps)
        .extracting(SceneStep::sentence)
        .anyMatch(
            each ->
                each.contains("to etcd-0") && each.contains("2 of 5 voters: it is not committed"))
        .anyMatch(each -> each.contains("3 of 5 voters: that is a majority"));
  }

  @Test
  void aVersionFromAFastClockOutlivesLaterWrites() throws ScenarioException {
    Facts facts =
        new Facts(
            STORE, 1, new TimedCommand(FAULT_NANOS, "chaos time jump --by +5m --nodes store-0"));

    List<SceneStep> steps = facts.after("store", FAULT_NANOS, Follow.AUTO);

    int lost =
        IntStream.range(1, steps.size())
            .filter(i -> steps.get(i).sentence().contains("discards"))
            .findFirst()
            .orElseThrow();
    NodeId replica = steps.get(lost).node();
    Internals.KeyCopy kept = internals(steps.get(lost), replica, Internals.KeyCopy.class);
    assertThat(kept.values()).hasSize(1);
    assertThat(kept).isEqualTo(steps.get(lost - 1).internals().get(replica));
    assertThat(steps.subList(lost, steps.size()))
        .anyMatch(each -> each.sentence().contains("the write succeeded"));
  }

  @Test
  void aStoppedApplierLagsAndASwitchoverIsTold() throws ScenarioException {
    Facts facts =
        new Facts(
            MYSQL,
            1,
            new TimedCommand(FAULT_NANOS, "chaos replication stop --thread sql --nodes mysql-2"),
            new TimedCommand(9 * SimTime.SECOND, "chaos replication start --nodes mysql-2"),
            new TimedCommand(10 * SimTime.SECOND, "chaos replication promote --node mysql-1"));

    List<SceneStep> steps = facts.after("mysql", 6 * SimTime.SECOND, Follow.WRITES);

    assertThat(steps)
        .filteredOn(
            each -> each.node().name().equals("mysql-2") && each.atNanos() < 9 * SimTime.SECOND)
        .extracting(each -> internals(each, each.node(), Internals.Transactions.class))
        .isNotEmpty()
        .allMatch(each -> each.received() > each.applied());
    assertThat(facts.after("mysql", FAULT_NANOS, Follow.AUTO))
        .anyMatch(
            each -> each.sentence().startsWith("mysql-1 now has no source, and accepts writes"));
  }

  @Test
  void aStandbyReceivesEachTransactionBeforeItReplaysIt() throws ScenarioException {
    Facts facts = new Facts(POSTGRES, 1);

    List<SceneStep> steps = facts.after("postgres", 8 * SimTime.SECOND, Follow.WRITES);

    SceneStep receipt =
        steps.stream()
            .filter(each -> each.sentence().contains(" receives "))
            .findFirst()
            .orElseThrow();
    Internals.Transactions standby =
        internals(receipt, receipt.node(), Internals.Transactions.class);
    Internals.Transactions primary =
        internals(receipt, standby.source().orElseThrow(), Internals.Transactions.class);
    assertThat(receipt.sender()).isEqualTo(standby.source());
    assertThat(primary.source()).isEmpty();
    assertThat(primary.applied()).isEqualTo(primary.received());
    assertThat(standby.received())
        .isGreaterThan(standby.applied())
        .isLessThanOrEqualTo(primary.applied());
    assertThat(steps).anyMatch(each -> each.sentence().startsWith(receipt.node() + " replays "));
  }

  @Test
  void aCutBetweenReplicasShowsAlthoughTheyNeverTalk() throws ScenarioException {
    Facts facts =
        new Facts(
            MYSQL, 1, new TimedCommand(FAULT_NANOS, "chaos network partition --nodes mysql-2"));

    assertThat(facts.after("mysql", FAULT_NANOS, Follow.WRITES).get(0).links())
        .filteredOn(TouchedLink::isCut)
        .extracting(each -> each.from() + " " + each.to())
        .contains("mysql-1 mysql-2", "mysql-0 mysql-2")
        .doesNotContain("mysql-0 mysql-1");
  }

  private static <T> T internals(SceneStep step, NodeId node, Class<T> type) {
    return type.cast(Objects.requireNonNull(step.internals().get(node)));
  }
}
