package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.tune.RoutineCatalog.Action;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoutineCatalogReadingTest {
  private static final Action ACTION = Action.of("something happens", "second", "third");

  private final RoutineCatalog catalog =
      new RoutineCatalog(getClass(), "test-routine.yaml", "test");

  @Test
  void anEventCombinesItsFactsWithItsAction() {
    List<CatalogEvent> events =
        catalog
            .onBuiltInSystem("backup", ACTION.after("first"))
            .onOwnSystems("spare-disk", ACTION)
            .events();

    assertThat(events.get(0).entry().fault().command()).isEqualTo("first && second && third");
    assertThat(events.get(0).duration()).contains(Duration.ofMinutes(20));
    assertThat(events).extracting(CatalogEvent::isStanding).containsExactly(false, true);
    assertThat(events).extracting(CatalogEvent::isOnOwnSystems).containsExactly(false, true);
  }

  @Test
  void everyItemNeedsAnAction() {
    assertThatThrownBy(() -> catalog.onAllSystems("backup", ACTION).events())
        .hasMessageContaining("no action: [spare-disk]");
  }

  @Test
  void anEventOfTheBuiltInSystemNeedsATargetThere() {
    assertThatThrownBy(() -> catalog.onAllSystems("spare-disk", ACTION))
        .hasMessageContaining("spare-disk has no target");
  }
}
