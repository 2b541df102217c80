package dev.skew.rehearse.incident.metrics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Turns symptoms on links between servers into the fewest faults that produce them. */
public final class LinkSymptoms {
  /** A symptom that one server sees on its link to another. */
  public record Symptom(RecordedServer from, RecordedServer to, Episode when, double size) {}

  /**
   * The links between two sets of servers.
   *
   * @param flags selects the peers, unless they are all other servers
   */
  public record Cut(
      List<String> nodes, List<String> peers, String flags, Episode when, double size) {}

  private LinkSymptoms() {}

  public static List<Cut> cuts(
      List<RecordedServer> servers, List<Symptom> symptoms, long marginMillis) {
    List<Symptom> rest = new ArrayList<>(symptoms);
    rest.sort(Comparator.comparingLong(each -> each.when().first()));
    List<Cut> cuts = new ArrayList<>();
    while (!rest.isEmpty()) {
      Symptom first = rest.get(0);
      List<Symptom> together =
          rest.stream().filter(each -> hasSameCause(each, first, marginMillis)).toList();
      Map<Set<String>, List<String>> byPeers = new LinkedHashMap<>();
      for (RecordedServer each : servers) {
        byPeers.computeIfAbsent(peers(each, together), key -> new ArrayList<>()).add(each.name());
      }
      // The side with the most affected peers is the smaller side.
      Set<String> peers = Collections.max(byPeers.keySet(), Comparator.comparingInt(Set::size));
      List<String> nodes = Objects.requireNonNull(byPeers.get(peers));
      List<Symptom> covered =
          together.stream()
              .filter(
                  each -> nodes.contains(each.from().name()) || nodes.contains(each.to().name()))
              .toList();
      boolean isComplete = nodes.size() + peers.size() == servers.size();
      cuts.add(
          new Cut(
              nodes,
              List.copyOf(peers),
              isComplete ? "" : "--peers " + String.join(",", peers),
              covered.stream().map(Symptom::when).reduce(Episode::narrow).orElseThrow(),
              covered.stream().mapToDouble(Symptom::size).average().orElseThrow()));
      rest.removeAll(covered);
    }
    return cuts;
  }

  /** The two ends of a link, or the links of one server, can recover at different times. */
  private static boolean hasSameCause(Symptom one, Symptom other, long marginMillis) {
    boolean sharesServer =
        !Collections.disjoint(List.of(one.from(), one.to()), List.of(other.from(), other.to()));
    return sharesServer
        ? one.when().startsWith(other.when(), marginMillis)
        : one.when().coincides(other.when(), marginMillis);
  }

  private static Set<String> peers(RecordedServer server, List<Symptom> symptoms) {
    Set<String> peers = new TreeSet<>();
    for (Symptom each : symptoms) {
      if (each.from().equals(server)) {
        peers.add(each.to().name());
      } else if (each.to().equals(server)) {
        peers.add(each.from().name());
      }
    }
    return peers;
  }
}
