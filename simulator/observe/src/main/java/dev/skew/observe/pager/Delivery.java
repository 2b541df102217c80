package dev.skew.observe.pager;

import dev.skew.observe.alert.Firing;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What receivers were told of one firing.
 *
 * @param receipts the receipts, in time order
 */
public record Delivery(Firing firing, List<Receipt> receipts) {

  /**
   * A receiver knows of the firing.
   *
   * @param atMillis the time of the notification. An alert that fires again before its resolution
   *     was sent needs no new one, so it is known from when it fires.
   */
  public record Receipt(Notification notification, long atMillis, boolean isPage) {}

  public Optional<Receipt> firstPage() {
    return receipts.stream().filter(Receipt::isPage).findFirst();
  }

  /** When the alert first got this far; empty if it never did. */
  public OptionalLong millisOf(Reach reach) {
    return switch (reach) {
      case FIRED -> OptionalLong.of(firing.fromMillis());
      case NOTIFIED -> receipts.stream().mapToLong(Receipt::atMillis).findFirst();
      case PAGED -> firstPage().stream().mapToLong(Receipt::atMillis).findFirst();
    };
  }
}
