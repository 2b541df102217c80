package dev.skew.world.raft;

import dev.skew.kernel.TraceFields;
import dev.skew.world.raft.RaftEffect.Commit;
import dev.skew.world.raft.RaftEffect.Persist;
import dev.skew.world.raft.RaftEffect.Send;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a script of commands and records what the members do. Lines that start with {@code #} are
 * comments and those with {@code >} are commands; all others are output and are regenerated.
 */
final class Transcript {

  private final List<String> lines = new ArrayList<>();
  private @Nullable TestCluster cluster;

  static List<String> replay(List<String> script) {
    Transcript transcript = new Transcript();
    for (String line : script) {
      if (line.startsWith("#") || line.isBlank()) {
        transcript.lines.add(line);
      } else if (line.startsWith("> ")) {
        transcript.lines.add(line);
        transcript.run(Arrays.asList(line.substring(2).trim().split(" +")));
      }
    }
    return transcript.lines;
  }

  private void run(List<String> words) {
    List<String> args = words.subList(1, words.size());
    switch (words.get(0)) {
      case "cluster" -> createCluster(args);
      case "campaign" -> step(node(args.get(0)), new RaftInput.Campaign());
      case "tick" -> tick(node(args.get(0)), Integer.parseInt(args.get(1)));
      case "propose" ->
          step(node(args.get(0)), RaftInput.Propose.of(new Fixtures.Text(args.get(1))));
      case "read" -> step(node(args.get(0)), new RaftInput.ReadIndex(Long.parseLong(args.get(1))));
      case "transfer" ->
          step(node(args.get(0)), new RaftInput.TransferLeadership(node(args.get(1))));
      case "change" -> step(node(args.get(0)), change(args.get(1), node(args.get(2))));
      case "unreachable" ->
          step(node(args.get(0)), new RaftInput.PeerUnreachable(node(args.get(1))));
      case "deliver" -> deliver(args.isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(args.get(0)));
      case "quietly" -> quietly(args);
      default -> runClusterCommand(words.get(0), args);
    }
  }

  private void runClusterCommand(String command, List<String> args) {
    TestCluster cluster = cluster();
    switch (command) {
      case "isolate" -> cluster.isolate(args.stream().map(this::node).toArray(NodeId[]::new));
      case "heal" -> cluster.heal();
      case "crash" -> cluster.crash(node(args.get(0)));
      case "restart" -> cluster.restart(node(args.get(0)));
      case "compact" -> cluster.member(node(args.get(0))).compact(args.get(1));
      case "add" ->
          cluster.add(
              node(args.get(0)), Fixtures.startOf(cluster.state(node("n1")).configuration()));
      case "drop" -> cluster.inFlight().clear();
      case "status" -> cluster.ids().forEach(id -> lines.add(status(cluster.member(id))));
      default -> throw new IllegalArgumentException("there is no command " + command);
    }
  }

  /** {@code cluster 3 voters 1 learners pre-vote 3.5 no-check-quorum volatile-votes}. */
  private void createCluster(List<String> words) {
    int voters = Integer.parseInt(words.get(0));
    int learners = words.contains("learners") ? Integer.parseInt(words.get(2)) : 0;
    List<NodeId> all = Fixtures.nodes(voters + learners);
    RaftSettings settings =
        RaftSettings.ETCD
            .withPreVote(words.contains("pre-vote"))
            .withCheckQuorum(!words.contains("no-check-quorum"))
            .withRelease(words.contains("3.5") ? EtcdRelease.V3_5 : EtcdRelease.V3_4)
            .withLimits(new RaftLimits(1 << 20, 512, 100_000, 1))
            .withUnsafe(new UnsafeOptions(false, words.contains("volatile-votes"), false));
    TestCluster created =
        new TestCluster(
            new Configuration(all.subList(0, voters), all.subList(voters, all.size())),
            settings,
            1);
    created.tolerateViolations();
    cluster = created;
  }

  /** Runs a command and its deliveries without recording their output. */
  private void quietly(List<String> words) {
    int kept = lines.size();
    if (words.get(0).equals("run")) {
      cluster().run(Integer.parseInt(words.get(1)));
    } else {
      run(words);
      cluster().deliverAll();
    }
    while (lines.size() > kept) {
      lines.remove(lines.size() - 1);
    }
  }

  private void tick(NodeId id, int times) {
    for (int i = 0; i < times; i++) {
      step(id, RaftInput.Tick.INSTANCE);
    }
  }

  private void deliver(int maxMessages) {
    TestCluster cluster = cluster();
    for (int i = 0; i < maxMessages && !cluster.inFlight().isEmpty(); i++) {
      TestCluster.Envelope envelope = cluster.inFlight().remove(0);
      boolean arrives = cluster.isConnected(envelope.from(), envelope.to());
      lines.add(
          (arrives ? "" : "lost: ")
              + envelope.from()
              + " -> "
              + envelope.to()
              + describe(envelope.message().kind(), envelope.message()::describe));
      if (arrives) {
        step(envelope.to(), new RaftInput.Receive(envelope.from(), envelope.message()));
      }
    }
  }

  private void step(NodeId id, RaftInput input) {
    TestMember member = cluster().member(id);
    if (!member.up) {
      return;
    }
    int seen = member.effects.size();
    int violations = cluster().monitor().violations().size();
    cluster().step(id, input);
    for (RaftEffect effect : member.effects.subList(seen, member.effects.size())) {
      String output = describe(effect);
      if (!output.isEmpty()) {
        lines.add("  " + id + output);
      }
    }
    List<String> all = cluster().monitor().violations();
    all.subList(violations, all.size()).forEach(violation -> lines.add("  VIOLATION " + violation));
  }

  /** Messages are recorded when they arrive. */
  private static String describe(RaftEffect effect) {
    if (effect instanceof Send) {
      return "";
    }
    if (effect instanceof RaftNotice notice) {
      return describe(notice.kind(), notice::describe);
    }
    if (effect instanceof Persist persist) {
      HardState hard = persist.hardState();
      return " writes term="
          + hard.term()
          + " vote="
          + hard.vote()
          + " commit="
          + hard.commit()
          + " entries="
          + describe(persist.entries())
          + (persist.mustSync() ? " and syncs" : "");
    }
    if (effect instanceof Commit commit) {
      return " commits " + describe(commit.entries());
    }
    return " " + effect;
  }

  private static String describe(EntryList entries) {
    StringBuilder text = new StringBuilder("[");
    for (Entry entry : entries) {
      text.append(text.length() == 1 ? "" : ", ").append(entry.index()).append('@');
      text.append(entry.term()).append(describe(entry.payload()));
    }
    return text.append(']').toString();
  }

  private static String describe(Payload payload) {
    if (payload instanceof MembershipChange change) {
      return " " + change.kind().label() + " " + change.node();
    }
    return payload instanceof Payload.NoOp ? "" : " " + payload;
  }

  private static String describe(String kind, Consumer<TraceFields> description) {
    StringBuilder text = new StringBuilder(" ").append(kind);
    description.accept(new FieldText(text));
    return text.toString();
  }

  private static String status(TestMember member) {
    RaftState state = member.state;
    return "  "
        + state
        + " applied "
        + state.applied()
        + " leader "
        + state.leader()
        + (member.up ? "" : " (down)");
  }

  private RaftInput change(String label, NodeId node) {
    for (MembershipChange.Kind kind : MembershipChange.Kind.values()) {
      if (kind.label().equals(label)) {
        return new RaftInput.ProposeChange(new MembershipChange(kind, node));
      }
    }
    throw new IllegalArgumentException("there is no change " + label);
  }

  private TestCluster cluster() {
    TestCluster created = cluster;
    if (created == null) {
      throw new IllegalStateException("a transcript begins with a cluster");
    }
    return created;
  }

  private NodeId node(String name) {
    return Fixtures.node(Integer.parseInt(name.substring(1)) - 1);
  }

  /** Fields as {@code name=value}. */
  private record FieldText(StringBuilder text) implements TraceFields {

    @Override
    public TraceFields put(String name, long value) {
      return put(name, Long.toString(value));
    }

    @Override
    public TraceFields put(String name, String value) {
      text.append(' ').append(name).append('=').append(value.isEmpty() ? "none" : value);
      return this;
    }

    @Override
    public TraceFields put(String name, boolean value) {
      return put(name, value ? "yes" : "no");
    }
  }
}
