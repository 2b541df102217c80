package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.raft.RaftMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what members say that they have received with what the network has delivered. */
class LoggedMessagesTest {

  private static final String SCENARIO =
      """
      name: elections
      duration: 30s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      consensus: { preVote: %s }
      timeline:
        - { at: 4s, fault: chaos network partition --nodes leader --duration 5s }
        - { at: 18s, fault: chaos network partition --nodes follower --peers leader --duration 8s }
      """;

  private static final Pattern HIGHER_TERM =
      Pattern.compile("received a message with higher term (\\d+) .*");
  private static final Pattern REQUEST =
      Pattern.compile(
          "(cast|rejected|ignored) (\\S+) (?:for|request from) ([\\w-]+)(?: at term (\\d+))?.*");

  private record Received(String node, String sender, RaftMessage message) {

    boolean isRequest(String ballot) {
      return ballot.equals("vote")
          ? message instanceof RaftMessage.VoteRequest
          : message instanceof RaftMessage.PreVoteRequest;
    }
  }

  private final List<Received> received = new ArrayList<>();
  private final List<String> unfounded = new ArrayList<>();
  private final Set<String> compared = new HashSet<>();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberLogsOnlyMessagesThatItHasReceived(boolean preVote) {
    RunListener listener =
        new RunListener() {
          @Override
          public Optional<TraceListener> traceListener() {
            return Optional.of((atNanos, event) -> observe(event));
          }
        };
    new Simulation()
        .run(RunRequest.of(TestScenarios.read(SCENARIO.formatted(preVote)), 1), listener);

    assertThat(unfounded).isEmpty();
    assertThat(compared)
        .contains("higher term", "cast vote", preVote ? "ignored pre-vote" : "ignored vote");
  }

  private void observe(TraceEvent event) {
    if (event instanceof MessageDelivered delivery
        && delivery.message() instanceof RaftMessage sent) {
      received.add(new Received(delivery.to().name(), delivery.from().name(), sent));
    } else if (event instanceof EtcdLogged logged) {
      String line = EtcdLogLines.of(logged).message();
      if (!isFounded(logged.node().name(), line)) {
        unfounded.add(logged.node() + ": " + line);
      }
    }
  }

  private boolean isFounded(String node, String line) {
    List<Received> own = received.stream().filter(each -> each.node().equals(node)).toList();
    Matcher term = HIGHER_TERM.matcher(line);
    if (term.matches()) {
      compared.add("higher term");
      // A pre-vote, and its grant, name a term that has not begun.
      return own.stream()
          .map(Received::message)
          .filter(each -> !(each instanceof RaftMessage.PreVoteRequest))
          .filter(each -> !(each instanceof RaftMessage.PreVoteResponse reply && reply.granted()))
          .anyMatch(each -> each.term() == Long.parseLong(term.group(1)));
    }
    Matcher request = REQUEST.matcher(line);
    if (!request.matches()) {
      return !line.contains("received");
    }
    compared.add(request.group(1) + " " + request.group(2));
    Optional<Received> cause =
        own.stream()
            .filter(
                each -> each.sender().equals(request.group(3)) && each.isRequest(request.group(2)))
            .filter(
                each ->
                    request.group(4) == null
                        || each.message().term() == Long.parseLong(request.group(4)))
            .findFirst();
    cause.filter(any -> request.group(1).equals("ignored")).ifPresent(received::remove);
    return cause.isPresent();
  }
}
