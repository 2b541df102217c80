package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.network.TouchedLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SceneRecorderTest {

  private static final String SCENARIO =
      """
      name: cut
      duration: 2h
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline:
        - { at: 10s, for: 20s, fault: chaos network partition --nodes etcd-0 }
      """;

  /** A run and who looks at it. */
  private static final class Watched implements RunListener {

    private final SiteRecorder site;
    private @Nullable SceneRecorder scenes;
    private @Nullable LinkRecorder links;
    final Run run;

    Watched() throws ScenarioException {
      RunRequest request = RunRequest.of(ScenarioReader.read("cut.yaml", SCENARIO), 1);
      site = new SiteRecorder(request.scenario());
      run = Run.begin(request, this);
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      List<Onlooker> all = new ArrayList<>(site.onlookers(cluster));
      scenes = new SceneRecorder(site.premises());
      links = new LinkRecorder(cluster.network());
      all.addAll(List.of(scenes, links));
      return all;
    }

    SceneRecorder scenes() {
      return Objects.requireNonNull(scenes);
    }

    LinkRecorder links() {
      return Objects.requireNonNull(links);
    }
  }

  @Test
  void remembersWhatMembersBelieved() throws ScenarioException {
    Watched watched = new Watched();
    watched.run.advanceTo(25 * SimTime.SECOND);
    watched.run.advanceTo(60 * SimTime.SECOND);

    Scene then = watched.scenes().at(25 * SimTime.SECOND + 1);
    assertThat(then.atNanos()).isEqualTo(25 * SimTime.SECOND);
    assertThat(missed(then)).containsExactly("[etcd-1, etcd-2]", "[etcd-0]", "[etcd-0]");
    assertThat(missed(watched.scenes().now())).containsExactly("[]", "[]", "[]");
    watched.run.close();
  }

  @Test
  void remembersWhichLinksFaultsTouched() throws ScenarioException {
    Watched watched = new Watched();
    watched.run.advanceTo(60 * SimTime.SECOND);

    assertThat(watched.links().at(9 * SimTime.SECOND)).isEmpty();
    assertThat(watched.links().at(25 * SimTime.SECOND)).hasSize(4).allMatch(TouchedLink::isCut);
    assertThat(watched.links().at(31 * SimTime.SECOND)).isEmpty();
    assertThat(watched.links().now()).isEmpty();
    watched.run.close();
  }

  private static List<String> missed(Scene scene) {
    return scene.nodes().stream().map(node -> node.misses().toString()).toList();
  }

  @Test
  void remembersLongRunsInCoarserSteps() throws ScenarioException {
    Watched watched = new Watched();
    watched.run.advanceTo(120 * SimTime.MINUTE);
    Scene then = watched.scenes().at(3_601 * SimTime.SECOND);
    assertThat(then.atNanos())
        .isGreaterThan(3_590 * SimTime.SECOND)
        .isLessThanOrEqualTo(3_601 * SimTime.SECOND);
    assertThat(watched.scenes().at(0).atNanos()).isLessThan(10 * SimTime.SECOND);
    watched.run.close();
  }
}
