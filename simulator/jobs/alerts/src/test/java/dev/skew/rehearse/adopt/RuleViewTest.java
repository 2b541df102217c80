package dev.skew.rehearse.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuleViewTest {
  private static final List<RuleGroup> RULES =
      Adoptions.groups(
          "rate(nginx_ingress_controller_requests{exported_namespace=\"shop\", ingress=\"www\"}[1m]) > 0",
          "rate(shop_requests_total{namespace=\"shop\", pod=~\"shop-.*\", handler=\"pay\"}[1m]) > 0",
          "node_filesystem_avail_bytes{instance=~\"db.*\", mountpoint=\"/srv\"} > 0",
          "shop_queue_depth{queue=\"orders\"} >= 0",
          "probe_success{instance=\"https://shop.example\", module=\"http\"} > 0");

  private static final List<RuleGroup> CLUSTER_RULES =
      Adoptions.groups(
          "container_memory_usage_bytes{namespace=\"shop\", pod=~\"cart-.+\", container=\"app\"} > 0",
          "kube_deployment_spec_replicas{namespace=\"shop\", deployment=\"cart\"} > 0",
          "kube_statefulset_replicas{namespace=\"shop\", statefulset=\"db\"} > 0",
          "kubelet_volume_stats_used_bytes{namespace=\"shop\", persistentvolumeclaim=\"db\"} > 0",
          "kube_cronjob_created{namespace=\"shop\", cronjob=\"backup\"} > 0",
          "kube_resourcequota{namespace=\"shop\", resourcequota=\"team\"} > 0");

  /** The names also have to be those of the plans. */
  @ParameterizedTest
  @ValueSource(strings = {"application", "kubernetes"})
  void aViewShowsWhatTheWrittenProfileWouldStore(String name) throws BadFileException {
    List<RuleGroup> rules = name.equals("application") ? RULES : CLUSTER_RULES;
    TuningPlan plan =
        TuningPlan.of(
            RuleSet.of(rules, Routing.usual()),
            Optional.empty(),
            MonitoringProfile.DEFAULT,
            Model.DEFAULT,
            /* adopts= */ true);
    Adoption adoption = plan.adoption();
    TuningTrial trial =
        plan.experiments().stream()
            .filter(each -> each.scenario().name().equals(name))
            .findFirst()
            .orElseThrow()
            .idle(1, false)
            .withDuration(Duration.ofSeconds(40));
    MonitoringProfile written =
        MonitoringProfile.read("profile.yml", adoption.profileText(adoption.groups().get(0)));
    Monitoring shared = run(trial.scenario());
    Monitoring own = run(trial.scenario().withMonitoring(written));

    for (RuleView view : adoption.views(AlertingConfig.of(rules).alerts())) {
      for (Rule.Alerting alert : view.alerts()) {
        List<LabelMatcher> matchers = adoption.of(alert).readings().get(0).selector().allMatchers();
        List<String> selected = matchers.stream().map(LabelMatcher::name).toList();
        Function<SeriesSource, List<Labels>> labels =
            source ->
                source.select(matchers, Long.MIN_VALUE, Long.MAX_VALUE).stream()
                    .map(each -> each.labels().keeping(selected))
                    .sorted()
                    .toList();
        assertThat(labels.apply(view.source(shared.series(), shared)))
            .as("%s", matchers)
            .isNotEmpty()
            .isEqualTo(labels.apply(own.series()));
      }
    }
  }

  private static Monitoring run(Scenario scenario) {
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring monitoring = new Monitoring(request, List.of());
    try (Run run = Run.begin(request, monitoring)) {
      run.advanceTo(run.endNanos());
    }
    return monitoring;
  }
}
