package dev.skew.observe.pager;

import dev.skew.observe.alert.Firing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A message of Alertmanager, with the reason for which it was sent.
 *
 * @param subjects the firings that it announces or repeats; none if it only reports a resolution
 * @param paging the subjects for which it is a page
 * @param serial a number that is equal for the copies of one message to several receivers, which
 *     count once
 */
public record Notification(
    Page message, Reason reason, List<Firing> subjects, List<Firing> paging, int serial) {

  /** Why Alertmanager notifies of a group. */
  public enum Reason {
    NEW_ALERT,
    /** The route's {@code repeat_interval} has elapsed. */
    REPEAT,
    /** Some or all alerts of the group have resolved. */
    RESOLUTION
  }

  public long atMillis() {
    return message.atMillis();
  }

  public String receiver() {
    return message.receiver();
  }

  public boolean isPage() {
    return !paging.isEmpty();
  }

  /** The annotations that it carried for a subject, whose own are those of its latest change. */
  public Map<String, String> annotationsOf(Firing subject) {
    return message.alerts().stream()
        .filter(each -> each.labels().equals(subject.labels()))
        .map(Page.Alert::annotations)
        .findFirst()
        .orElse(Map.of());
  }

  /** The indexes of the notifications that count as pages: of several copies, the first. */
  public static List<Integer> indexesOfPages(List<Notification> sent) {
    Map<Integer, Integer> firstCopies = new LinkedHashMap<>();
    for (int i = 0; i < sent.size(); i++) {
      if (sent.get(i).isPage()) {
        firstCopies.putIfAbsent(sent.get(i).serial(), i);
      }
    }
    return List.copyOf(firstCopies.values());
  }
}
