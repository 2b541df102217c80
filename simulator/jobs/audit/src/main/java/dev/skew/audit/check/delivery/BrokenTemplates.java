package dev.skew.audit.check.delivery;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.routing.Integration;
import dev.skew.observe.template.ReceiverTemplate;
import dev.skew.observe.template.SampleNotification;
import dev.skew.observe.template.TemplateException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tries the templates of each integration on sample notifications. Alertmanager parses its template
 * files when it starts, but notices every other error only when it notifies.
 */
record BrokenTemplates(CheckInfo info, RoutedTree tree, TemplateLibrary library) {
  private static final Fact NO_OTHER_FILE =
      Origin.ASSUMED.says("no file outside these inputs defines it");

  /** Which notifications an error stops. */
  private enum Reach {
    ALL("notifications fail"),
    BY_LABELS("notifications fail for some labels or annotations"),
    /** The first notification of an alert leaves. */
    LATER("notifications with several or resolved alerts can fail");

    private final String effect;

    Reach(String effect) {
      this.effect = effect;
    }
  }

  /** An error in a setting, or in a template that it calls. */
  private record Defect(
      Origin place, Reach reach, String reason, boolean isUndefined, List<Fact> evidence) {}

  Stream<AuditFinding> findings() {
    return Stream.concat(
        library.syntaxErrors().stream().map(this::refusal),
        Integration.of(tree.router()).stream().flatMap(each -> check(each).stream()));
  }

  private AuditFinding refusal(Fact error) {
    return info.error(
            error.origin(),
            "Alertmanager does not start with this template file: " + error.text(),
            fixFor(error.text()))
        .because(library.assumptions())
        .breaking(tree.router().part());
  }

  private Optional<AuditFinding> check(Integration integration) {
    return TemplatedSettings.of(integration, library.release())
        .flatMap(
            settings ->
                settings.texts().stream()
                    .flatMap(text -> defectOf(text, settings.sendsResolved()).stream())
                    .map(defect -> report(defect, integration, settings.sendsDespiteFailure()))
                    .min(
                        Comparator.comparing((AuditFinding each) -> each.broken().isEmpty())
                            .thenComparing(AuditFinding::level)));
  }

  private Optional<Defect> defectOf(TemplateText setting, boolean sendsResolved) {
    ReceiverTemplate template;
    try {
      template = ReceiverTemplate.parse(setting.text(), library.release());
    } catch (TemplateException e) {
      return library.isFinal(setting, e.offset())
          ? Optional.of(
              new Defect(
                  setting.originAt(e.offset()),
                  Reach.ALL,
                  String.valueOf(e.getMessage()),
                  /* isUndefined= */ false,
                  List.of()))
          : Optional.empty();
    }
    Optional<ReceiverTemplate.Failure> first =
        template.failureOn(SampleNotification.ONE_FIRING_ALERT, library::find);
    if (first.isPresent()) {
      return locate(first.get(), first.get().isCertain() ? Reach.ALL : Reach.BY_LABELS, setting);
    }
    return template
        .failureOn(
            sendsResolved ? SampleNotification.ANY_ALERTS : SampleNotification.FIRING_ALERTS,
            library::find)
        .flatMap(each -> locate(each, Reach.LATER, setting));
  }

  private Optional<Defect> locate(
      ReceiverTemplate.Failure failure, Reach reach, TemplateText setting) {
    Optional<TemplateText> file = library.textOf(failure.source());
    TemplateText text = file.orElse(setting);
    List<Fact> evidence =
        file.isPresent()
            ? Stream.concat(
                    Stream.of(setting.origin().says("uses this template")),
                    library.assumptions().stream())
                .toList()
            : List.of();
    return library.isFinal(text, failure.offset())
        ? Optional.of(
            new Defect(
                text.originAt(failure.offset()),
                reach,
                failure.reason(),
                failure.missing().isPresent(),
                evidence))
        : Optional.empty();
  }

  private AuditFinding report(Defect defect, Integration integration, boolean sendsDespiteFailure) {
    boolean isCutOff = sendsDespiteFailure && defect.reach() == Reach.ALL;
    String effect =
        isCutOff
            ? "notifications are sent without some or all of their text, and may be refused"
            : defect.reach().effect;
    AuditFinding finding =
        info.at(
                defect.place(),
                defect.reach() == Reach.ALL && !isCutOff ? Level.ERROR : Level.WARNING,
                effect + ": " + defect.reason(),
                defect.isUndefined()
                    ? "define it in a file that is mounted and listed under templates"
                    : fixFor(defect.reason()))
            .because(defect.evidence());
    if (defect.isUndefined() && !library.isComplete()) {
      finding = finding.asNote().because(NO_OTHER_FILE);
    }
    return defect.reach() == Reach.LATER
        ? finding.affecting(alertsOf(integration))
        : finding.breaking(integration.part());
  }

  private List<AlertName> alertsOf(Integration integration) {
    return tree.loaded()
        .filter(each -> each.receivers().contains(integration.receiver()))
        .map(RoutedAlert::name)
        .toList();
  }

  private static String fixFor(String reason) {
    if (reason.matches(
        "undefined variable \"\\$(labels|value)\"|a notification has no field (Labels|Annotations)")) {
      return "use .CommonLabels or .CommonAnnotations, or .Labels and .Annotations inside range .Alerts";
    }
    return reason.startsWith("function ")
        ? "use a function that this version of Alertmanager has; it lacks those of Helm and Prometheus"
        : "correct the template, and try it with amtool template render";
  }
}
