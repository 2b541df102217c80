package dev.skew.serve.sandbox;

import dev.skew.observe.pager.Silence;
import dev.skew.serve.sandbox.ResponderActivity.Acknowledgement;
import dev.skew.serve.sandbox.ResponderActivity.StoredSilence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The acknowledgments of a sandbox, and the silences of one with a frozen model. They are not part
 * of its run, so a replay of its commands does not restore them.
 *
 * @param silences in order of creation
 * @param acknowledged by alert fingerprint
 */
public record AlertHandling(
    List<StoredSilence> silences, Map<String, Acknowledgement> acknowledged) {

  public static final AlertHandling NONE = new AlertHandling(List.of(), Map.of());

  public AlertHandling {
    silences = List.copyOf(silences);
    acknowledged = new TreeMap<>(acknowledged);
  }

  public static AlertHandling of(ResponderActivity activity) {
    return new AlertHandling(activity.silences(), activity.acknowledged());
  }

  /**
   * The part that a branch inherits. The journal does not say when a silence was created, so its
   * start decides, unless the branch shares the whole history.
   *
   * @param nowNanos the current time of the original sandbox
   */
  public AlertHandling inheritedAt(long branchNanos, long nowNanos) {
    if (branchNanos >= nowNanos) {
      return this;
    }
    Map<String, Acknowledgement> earlier = new TreeMap<>(acknowledged);
    earlier.values().removeIf(each -> each.atNanos() > branchNanos);
    return new AlertHandling(
        silences.stream().filter(each -> each.fromNanos() <= branchNanos).toList(), earlier);
  }

  /** The silences in Unix time, given the start of the run. */
  public List<Silence> toSilences(long startMillis) {
    return silences.stream().map(each -> each.toSilence(startMillis)).toList();
  }

  /** The journal events that give them to a new sandbox. */
  List<SandboxEvent> toEvents() {
    List<SandboxEvent> events = new ArrayList<>();
    silences.forEach(each -> events.add(new SandboxEvent.Silenced(each)));
    acknowledged.forEach((alert, each) -> events.add(new SandboxEvent.Acknowledged(alert, each)));
    return events;
  }
}
