package dev.skew.training;

import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.drill.StakeholderMessage;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.training.progress.Notice;
import dev.skew.training.progress.NoticeWatch;
import dev.skew.training.progress.WaitReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A drill in progress, with the notices that its responders receive. Not thread-safe. */
public final class OpenDrill implements AutoCloseable {
  private final DrillRequest request;
  private final NoticeWatch notices;
  private final DrillSession session;
  private int takenMessages;

  OpenDrill(DrillRequest request) {
    this.request = request;
    this.notices = new NoticeWatch(request.scenario(), request.alerting());
    this.session = new DrillSession(request.run(), request.alerting(), request.runbooks(), notices);
    notices.follow(session);
    session.bastion().monitoring().addBackdrop();
  }

  /** The shells and the clock. */
  public DrillSession session() {
    return session;
  }

  /** The pages, calls and replies so far. */
  public List<Notice> allNotices() {
    return notices.all(alerts(), /* hasEnded= */ false);
  }

  /**
   * The notices and the messages of stakeholders since the previous call.
   *
   * @param announcesEnd whether the end of the drill is a notice too
   */
  public List<Notice> takeNotices(boolean announcesEnd) {
    List<Notice> unseen = new ArrayList<>(takeMessages());
    unseen.addAll(notices.take(alerts(), announcesEnd && session.isFinished()));
    unseen.sort(
        Comparator.comparingLong(Notice::atNanos)
            .thenComparing(each -> each.kind() != Notice.Kind.PAGE));
    return unseen;
  }

  /** The result of a wait that no notice ended. The messages in it are not announced again. */
  public ShellAnswer waitedSince(long sinceNanos) {
    List<StakeholderMessage> messages = session.messages();
    if (messages.stream().skip(takenMessages).allMatch(each -> each.atNanos() > sinceNanos)) {
      takenMessages = messages.size();
    }
    return new WaitReport(sinceNanos, alerts(), messages).withoutNotice();
  }

  /** One line for each alert that has started or stopped firing since a time. */
  public String alertChangesSince(long sinceNanos) {
    return new WaitReport(sinceNanos, alerts(), List.of()).events();
  }

  private List<Notice> takeMessages() {
    List<Notice> unseen =
        session.messages().stream()
            .skip(takenMessages)
            .map(each -> Notice.message(each.atNanos(), each.from(), each.text()))
            .toList();
    takenMessages += unseen.size();
    return unseen;
  }

  private AlertHistory alerts() {
    return session.bastion().alerts(session.nowNanos());
  }

  /** Runs to the end of the drill and scores it. Must be called only once. */
  public DrillReport finish() {
    return DrillJob.score(request, session.finish());
  }

  @Override
  public void close() {
    session.close();
  }
}
