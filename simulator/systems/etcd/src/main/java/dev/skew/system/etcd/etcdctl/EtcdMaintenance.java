package dev.skew.system.etcd.etcdctl;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.KvStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code etcdctl alarm}, {@code compaction} and {@code defrag}. */
record EtcdMaintenance(EtcdClient client) {

  /** Both verbs go through Raft, and print the alarms that were active. */
  Turn alarm(boolean disarms) {
    client.rejectTable();
    return client.withQuorum(
        (member, leader) -> {
          List<String> ids = leader.store().alarms().stream().map(EtcdCluster::decimal).toList();
          Fields fields = Fields.header(client.status(member), member.revision());
          ids.forEach(id -> fields.add("MemberID", id).add("AlarmType", "NOSPACE"));
          Json json =
              new Json().optional("alarms", ids.stream().map(EtcdMaintenance::json).toList());
          Turn listed =
              client.print(EtcdctlText.lines(EtcdCluster.alarms(leader).stream()), json, fields);
          return disarms && !ids.isEmpty()
              ? client.send(member, chaos(EtcdAction.Disarm.class), () -> listed)
              : listed;
        });
  }

  private static Json json(String memberId) {
    return new Json().id("memberID", Long.parseUnsignedLong(memberId)).add("alarm", 1);
  }

  Turn compact() {
    CommandError.require(client.operands().size() == 1, "compaction command needs 1 argument");
    String word = client.operand(0);
    if (!word.matches("\\d{1,18}")) {
      throw new CommandError(1, CommandError.notANumber("ParseInt", word));
    }
    long revision = Long.parseLong(word);
    Turn compacted = Turn.print("compacted revision " + revision);
    return client.withQuorum(
        (member, leader) -> {
          if (revision == 0) { // the chaos command would interpret 0 as the current revision
            return leader.store().compactedRevision() == 0
                ? compacted
                : client.rejectedBy(member, KvStore.COMPACTED);
          }
          return revision > leader.revision()
              ? client.rejectedBy(member, KvStore.FUTURE_REVISION)
              : client.send(member, chaos(new EtcdAction.Compact(revision, "")), () -> compacted);
        });
  }

  Turn defragment() {
    return defragment(client.endpoints(), 0);
  }

  /** A member continues its defrag after the client has timed out. */
  private Turn defragment(List<String> endpoints, int exitCode) {
    if (endpoints.isEmpty()) {
      return Turn.done(ShellAnswer.NOTHING.withExitCode(exitCode));
    }
    String member = "etcd member[" + endpoints.get(0) + "]";
    List<String> rest = endpoints.subList(1, endpoints.size());
    Function<String, Turn> failed =
        error ->
            new Turn.Output(
                ShellAnswer.failure(1, "Failed to defragment " + member + " (" + error + ")"),
                () -> defragment(rest, 1));
    Optional<EtcdServer> server = client.connect(endpoints.get(0));
    if (server.isEmpty()) {
      return new Turn.Sleep(client.timeout(), () -> failed.apply(EtcdClient.DEADLINE));
    }
    if (EtcdCluster.isLearner(server.get())) {
      return failed.apply(EtcdClient.LEARNER);
    }
    return Acts.of(
        chaos(new EtcdAction.Defragment(client.timeout())).on(server.get().state().self()),
        outcome ->
            outcome.isDone()
                ? new Turn.Output(
                    ShellAnswer.of("Finished defragmenting " + member),
                    () -> defragment(rest, exitCode))
                : failed.apply(outcome.said()));
  }
}
