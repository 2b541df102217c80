package dev.skew.rehearse.monitor;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Profile settings inferred from the selectors of rules.
 *
 * @param labels the target labels of each job, including {@code job}
 * @param isPrometheus2 whether bucket bounds are written as in Prometheus 2
 */
record ProfileDraft(Map<ScrapeJob, Labels> labels, boolean isPrometheus2, Set<String> presets) {

  static final ProfileDraft EMPTY = new ProfileDraft(Map.of(), false, Set.of());

  /** Labels that identify a deployment. Setting others, such as status, would fake a dimension. */
  private static final Pattern TARGET_LABEL =
      Pattern.compile(
          "(.*_)?(job|cluster|namespace|env|environment|stage|region|zone|dc|datacenter|site|team"
              + "|tenant|project|app|application|component|service|tier|pod|container|node|metrics_path)(_name|_id)?");

  /** The series of each job with a set of presets, of which there are only a few. */
  private static final Map<Set<String>, Map<ScrapeJob, List<Labels>>> EXPOSED =
      new ConcurrentHashMap<>();

  /** This draft with the presets that have the metrics of the selectors. */
  ProfileDraft withPresets(List<Gap> gaps) {
    Set<String> more = new TreeSet<>(presets);
    gaps.forEach(gap -> presetFor(gap).ifPresent(more::add));
    return new ProfileDraft(labels, isPrometheus2, more);
  }

  /** A preset that has the metric of a selector, or a label that the default metric lacks. */
  static Optional<String> presetFor(Gap gap) {
    if (!(gap.expression() instanceof VectorSelector selector)) {
      return Optional.empty();
    }
    Predicate<Binding> closesGap =
        binding ->
            binding.sampleNames().contains(selector.metric())
                && (gap.cause() == Gap.Cause.UNKNOWN_METRIC
                    || gap.mismatches().stream()
                        .anyMatch(
                            each ->
                                each.values().isEmpty()
                                    && binding.labels().containsKey(each.matcher().name())));
    return MetricPresets.NAMES.stream()
        .filter(name -> !MetricPresets.DEFAULTS.contains(name))
        .filter(name -> MetricPresets.bindingsOf(name).stream().anyMatch(closesGap))
        .findFirst();
  }

  /** This draft with the settings that would make the selectors match. */
  ProfileDraft closingGaps(List<Gap> gaps) {
    Map<ScrapeJob, Labels> changed = new TreeMap<>(labels);
    boolean needsPrometheus2 = isPrometheus2;
    for (Gap gap : gaps) {
      for (Gap.Mismatch mismatch : gap.mismatches()) {
        LabelMatcher matcher = mismatch.matcher();
        needsPrometheus2 |=
            matcher.name().equals("le") && mismatch.values().contains(matcher.value() + ".0");
        VectorSelector selector = (VectorSelector) gap.expression();
        for (ScrapeJob job : jobsOf(selector)) {
          if (!matcher.name().equals("le") && canClose(gap, selector, job)) {
            example(matcher)
                .ifPresent(
                    value ->
                        changed.put(
                            job,
                            changed.getOrDefault(job, Labels.EMPTY).with(matcher.name(), value)));
          }
        }
      }
    }
    return new ProfileDraft(changed, needsPrometheus2, presets);
  }

  private boolean canClose(Gap gap, VectorSelector selector, ScrapeJob job) {
    return gap.mismatches().stream()
        .map(each -> each.matcher().name())
        .allMatch(name -> name.equals("le") || isTargetLabel(name, selector, job));
  }

  private boolean isTargetLabel(String name, VectorSelector selector, ScrapeJob job) {
    return TARGET_LABEL.matcher(name).matches()
        && series(selector, job).noneMatch(each -> each.has(name));
  }

  private Stream<Labels> series(VectorSelector selector, ScrapeJob job) {
    return EXPOSED
        .computeIfAbsent(
            presets,
            key ->
                ReferenceSeries.exposed(
                    new ProfileDraft(Map.of(), false, key)
                        .read()
                        .orElse(MonitoringProfile.DEFAULT)))
        .getOrDefault(job, List.of())
        .stream()
        .filter(each -> each.metric().equals(selector.metric()));
  }

  /**
   * The jobs that a selector refers to. Any program exports {@code up} or gRPC metrics, so for
   * those the job matcher must name a simulated system.
   */
  private List<ScrapeJob> jobsOf(VectorSelector selector) {
    List<ScrapeJob> exporting =
        ScrapeJob.all().stream()
            .filter(job -> series(selector, job).findAny().isPresent())
            .toList();
    boolean isGeneric = selector.metric().matches("up|(grpc|process|scrape)_.*");
    if (exporting.size() == 1 && !isGeneric) {
      return exporting;
    }
    List<ScrapeJob> services =
        exporting.stream()
            .filter(
                job ->
                    Plugins.named(SystemSchema.class, job.label())
                        .filter(SystemSchema::runsServices)
                        .isPresent())
            .toList();
    if (!services.isEmpty() && !isGeneric) {
      return services;
    }
    List<LabelMatcher> names =
        selector.matchers().stream().filter(each -> each.name().equals("job")).toList();
    return (exporting.isEmpty() ? ScrapeJob.all().stream() : exporting.stream())
        .filter(job -> names.stream().allMatch(name -> refersTo(name, job, selector)))
        .toList();
  }

  private boolean refersTo(LabelMatcher name, ScrapeJob job, VectorSelector selector) {

    Pattern alias = Pattern.compile(job.pattern(), Pattern.CASE_INSENSITIVE);
    return name.matches(
            labels.getOrDefault(job, Labels.EMPTY).toMap().getOrDefault("job", job.label()))
        || alias.matcher(name.value()).find()
        || alias.matcher(selector.metric()).find();
  }

  /** A value that satisfies a matcher, if a simple one does. */
  private static Optional<String> example(LabelMatcher matcher) {
    String first = matcher.value().replaceAll("\\|[^)]*", "").replaceAll("\\(\\?:|[()^$?\\\\]", "");
    if (Set.of("pod", "node").contains(matcher.name())) {
      String placeholder = "${" + matcher.name() + "}";
      String template =
          first.isEmpty()
              ? placeholder
              : first.replaceAll("\\.[*+]", Matcher.quoteReplacement(placeholder));
      return Optional.of(template).filter(value -> value.contains(placeholder));
    }
    return Stream.of(
            matcher.kind() == LabelMatcher.Kind.EQUAL
                ? matcher.value()
                : first.replace(".*", "").replace(".+", "default"),
            "default")
        .filter(value -> !value.isEmpty() && matcher.matches(value))
        .findFirst();
  }

  String yaml() {
    StringBuilder text = new StringBuilder(isPrometheus2 ? "promql_mode: 2\n" : "");
    text.append(labels.isEmpty() ? "" : "jobs:\n");
    labels.forEach(
        (job, own) -> {
          text.append("  ").append(job.label()).append(":\n");
          if (own.has("job")) {
            text.append("    job_name: ").append(quoted(own.get("job"))).append('\n');
          }
          Labels others = own.with("job", "");
          text.append(others.isEmpty() ? "" : "    labels:\n");
          others.forEach(
              (name, value) ->
                  text.append(
                      "      "
                          + (name.matches("\\w+") ? name : quoted(name))
                          + ": "
                          + quoted(value)
                          + "\n"));
        });
    text.append(presets.isEmpty() ? "" : "metrics: [" + String.join(", ", presets) + "]\n");
    return text.toString();
  }

  private static String quoted(String value) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(value)) + '"';
  }

  /** The profile as a user would load it; empty if a profile cannot hold one of the values. */
  Optional<MonitoringProfile> read() {
    try {
      return Optional.of(MonitoringProfile.read("profile.yml", yaml()));
    } catch (BadFileException e) {
      return Optional.empty();
    }
  }
}
