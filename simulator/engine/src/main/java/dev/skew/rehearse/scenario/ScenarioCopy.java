package dev.skew.rehearse.scenario;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.util.List;

/** A copy of a scenario in which some parts are replaced. */
public final class ScenarioCopy {

  private final Scenario original;
  private Scenario.Machinery machinery;
  private List<Workload> workloads;
  private List<TimelineEntry> timeline;
  private Story story;
  private List<Expectation> expect;
  private MonitoringProfile monitoring;
  private Duration history;
  private List<RuleGroup> teamRules;

  public ScenarioCopy(Scenario original) {
    this.original = original;
    this.machinery = original.machinery();
    this.workloads = original.workloads();
    this.timeline = original.timeline();
    this.story = original.story();
    this.expect = original.expect();
    this.monitoring = original.monitoring();
    this.history = original.history();
    this.teamRules = original.teamRules();
  }

  public ScenarioCopy machinery(Scenario.Machinery other) {
    machinery = other;
    return this;
  }

  public ScenarioCopy workloads(List<Workload> other) {
    workloads = other;
    return this;
  }

  /** Replaces the timeline, and removes the story, which belonged to the former one. */
  ScenarioCopy timeline(List<TimelineEntry> other) {
    timeline = other;
    story = Story.NONE;
    return this;
  }

  /** Replaces the story, and the timeline with the story's own. */
  public ScenarioCopy story(Story other) {
    timeline = other.timeline();
    story = other;
    return this;
  }

  public ScenarioCopy expect(List<Expectation> other) {
    expect = other;
    return this;
  }

  ScenarioCopy monitoring(MonitoringProfile other) {
    monitoring = other;
    return this;
  }

  ScenarioCopy history(Duration other) {
    history = other;
    return this;
  }

  ScenarioCopy teamRules(List<RuleGroup> other) {
    teamRules = other;
    return this;
  }

  public Scenario build() {
    return new Scenario(
        original.name(),
        original.description(),
        original.teaches(),
        original.start(),
        original.duration(),
        original.topology(),
        machinery,
        workloads,
        timeline,
        original.remedies(),
        expect,
        original.drill(),
        original.model(),
        monitoring,
        original.baseline(),
        history,
        original.assumptions(),
        original.replay(),
        story,
        teamRules);
  }
}
