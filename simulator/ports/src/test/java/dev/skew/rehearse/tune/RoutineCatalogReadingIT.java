package dev.skew.rehearse.tune;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.tune.RoutineCatalog.Action;
import dev.skew.world.fault.NodeFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoutineCatalogReadingIT {
  private static final Action ACTION =
      Action.of("something happens", chaos(NodeFault.Crash.class).on("b"));

  private final RoutineCatalog catalog =
      new RoutineCatalog(getClass(), "test-routine.yaml", "test");

  @Test
  void anEventCombinesItsFactsWithItsAction() {
    List<CatalogEvent> events =
        catalog
            .onBuiltInSystem("backup", ACTION.after(chaos(NodeFault.Pause.class).on("a")))
            .onOwnSystems("spare-disk", ACTION)
            .events();

    assertThat(events.get(0).entry().fault().command())
        .isEqualTo("chaos node pause --nodes a && chaos node crash --nodes b");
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
