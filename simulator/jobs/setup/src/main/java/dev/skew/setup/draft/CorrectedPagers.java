package dev.skew.setup.draft;

import dev.skew.kernel.text.Listing;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.init.Notes;
import dev.skew.setup.draft.MonitoringCorrection.Pager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the receivers that the user calls pagers. */
public final class CorrectedPagers {

  private static final int MAX_LISTED = 20;

  private CorrectedPagers() {}

  /** Their names as the team's routing spells them. Asks about the corrections without effect. */
  public static List<String> of(Corrections corrections, Optional<Routing> routing, Notes notes) {
    List<String> receivers =
        routing.stream()
            .flatMap(each -> each.receivers().values().stream())
            .filter(Receiver::delivers)
            .map(Receiver::name)
            .toList();
    List<String> pagers = new ArrayList<>();
    for (Pager stated : corrections.ofMonitoring(Pager.class)) {
      List<String> named = receivers.stream().filter(stated::names).toList();
      if (named.isEmpty()) {
        String reason =
            receivers.isEmpty()
                ? "the inputs have no receiver that notifies anyone"
                : "the receivers that notify anyone are " + Listing.of(receivers, MAX_LISTED);
        MonitoringQuestions.askAboutMisfit(stated, reason, notes);
      } else if (stated.isPager()) {
        pagers.addAll(named);
      } else if (named.stream()
          .anyMatch(name -> PagingPolicy.isPager(routing.orElseThrow(), name))) {
        MonitoringQuestions.askAboutMisfit(
            stated, "its integration or a comment in the routing makes it a pager", notes);
      }
    }
    return pagers;
  }
}
