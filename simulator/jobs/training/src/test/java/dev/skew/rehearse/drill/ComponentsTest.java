package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.drill.Components.Component;
import dev.skew.rehearse.drill.Components.Kind;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The two steps of a diagnosis: the component, and what can be wrong with it. */
class ComponentsTest {

  private static final List<CourseDrill> COURSE = Course.standard().drills();
  private static final Scenario SHOP = drill("checkouts-refused");

  private static Scenario drill(String name) {
    return COURSE.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow()
        .scenario();
  }

  private static List<String> named(Kind kind) {
    return Components.of(SHOP).stream()
        .filter(each -> each.kind() == kind)
        .map(Component::name)
        .toList();
  }

  private static List<String> classes(String name) {
    return Components.of(SHOP).stream()
        .filter(each -> each.name().equals(name))
        .flatMap(each -> each.classes().stream())
        .map(FaultClass::label)
        .toList();
  }

  @Test
  void everyPartOfTheShopCanBeNamed() throws Exception {
    assertThat(named(Kind.PROVIDER)).containsExactly("payments", "reviews", "smtp");
    assertThat(named(Kind.SERVICE)).contains("web", "mailer", "emails", "cache", "ingress");
    assertThat(named(Kind.DATA_STORE)).containsExactlyInAnyOrder("postgres", "etcd");
    assertThat(named(Kind.CLUSTER)).containsExactly("kubernetes");
    assertThat(named(Kind.SHARED)).containsExactly("monitoring", "network", "traffic");
    assertThat(named(Kind.NODE)).contains("postgres-1", "kubernetes-2").doesNotContain("smtp-0");
    ClaimReader reader = new ClaimReader(SHOP);
    for (Component each : Components.of(SHOP)) {
      String words = each.classes().get(0).label() + " " + each.name();
      assertThat(reader.read("ann", 0, words).line()).isEqualTo("claim " + words);
    }
  }

  @Test
  void aComponentHasOnlyTheClassesOfItsKind() {
    assertThat(classes("smtp")).contains("failing-service", "rate-limit").hasSize(8);
    assertThat(classes("web")).contains("bad-probe").doesNotContain("cold-cache", "inodes");
    assertThat(classes("cache")).contains("cold-cache");
    assertThat(classes("postgres-0")).contains("slow-query").doesNotContain("bad-release");
  }

  @Test
  void theListDoesNotDependOnTheFaults() {
    assertThat(Components.of(drill("slow-pages"))).isEqualTo(Components.of(SHOP));
  }

  @Test
  void everyCauseInTheCourseIsOfferedAtItsPlace() {
    List<String> missing = new ArrayList<>();
    for (CourseDrill drill : COURSE) {
      List<Component> components = Components.of(drill.scenario());
      FaultLocations locations = new FaultLocations(drill.scenario());
      for (var entry : drill.scenario().timeline()) {
        Fault fault = entry.script().steps().get(0).command().fault();
        List<FaultClass> causes = FaultTypes.causes(fault);
        List<String> place = locations.resolve(locations.placeOf(fault));
        if (!entry.benign()
            && !causes.isEmpty()
            && components.stream()
                .filter(each -> place.isEmpty() || locations.resolve(each.name()).equals(place))
                .noneMatch(each -> each.classes().contains(causes.get(0)))) {
          missing.add("%s: %s at %s".formatted(drill.name(), causes.get(0).label(), place));
        }
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void aPodStandsForItsWorkload() throws Exception {
    ClaimReader reader = new ClaimReader(SHOP);

    assertThat(reader.read("ann", 0, "crash mailer-fbc9649d6-cv2vs").nodes())
        .containsExactly("mailer");
    assertThat(reader.answer(List.of("--for", "mailer-fbc9649d6-cv2vs")).out())
        .contains("bad-probe");
    assertThatThrownBy(() -> reader.read("ann", 0, "crash etcd-7"))
        .hasMessageContaining("unknown node");
  }

  @Test
  void theShellListsBothSteps() {
    ClaimReader reader = new ClaimReader(SHOP);

    assertThat(reader.answer(List.of()).out()).contains("provider    payments reviews smtp\n");
    assertThat(reader.answer(List.of("--for", "traffic")).out())
        .contains("overload")
        .doesNotContain("crash");
    assertThat(reader.answer(List.of("--for", "smpt")).err()).contains("did you mean smtp");
    assertThat(reader.answer(List.of("--for")).exitCode()).isEqualTo(2);
    assertThatThrownBy(() -> reader.read("ann", 0, "smtp"))
        .hasMessageContaining("claim --for smtp");
  }
}
