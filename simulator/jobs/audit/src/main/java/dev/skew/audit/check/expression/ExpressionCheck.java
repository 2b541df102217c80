package dev.skew.audit.check.expression;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.finding.Stage;
import dev.skew.audit.trace.Trace;
import dev.skew.kernel.text.Problem;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.LintKind;
import dev.skew.observe.promql.Expr;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the findings of one check of the rule linter, at the rules that have them. */
public record ExpressionCheck(LintKind kind) implements Check {
  /** One for each check of the rule linter. */
  public static final List<Check> ALL =
      Stream.of(LintKind.values()).<Check>map(ExpressionCheck::new).toList();

  private static final Fact KEEPS_BUCKETS =
      Origin.ASSUMED.says(
          "a library's histogram has its default buckets unless the source code in these files sets others");

  @Override
  public CheckInfo info() {
    List<Stage> stages =
        kind.concern() == LintKind.Concern.FIRING ? List.of(Stage.MATCH) : List.of();
    return new CheckInfo(kind.label(), stages, kind.help(), kind.page());
  }

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return inspection.shared(LintedAlerts.class, LintedAlerts::new).hitsOf(kind).stream()
        .flatMap(
            hit -> refine(report(hit.finding(), hit.trace()), hit.trace(), inspection).stream())
        .toList();
  }

  @Override
  public boolean decides(AuditFinding finding) {
    return finding.level() == Level.ERROR || finding.evidence().contains(KEEPS_BUCKETS);
  }

  private AuditFinding report(Finding finding, Trace trace) {
    boolean cannotFire = finding.effect() == Finding.Effect.CANNOT_FIRE;
    String message = (cannotFire ? "cannot fire: " : "") + finding.reason();
    Fact evidence = evidence(finding, trace.alert());
    Origin place =
        isInRecordingRule(finding.problem(), trace) ? evidence.origin() : trace.alert().origin();
    AuditFinding reported =
        info().at(place, levelOf(finding), message, finding.suggestion()).because(evidence);
    return cannotFire || finding.effect() == Finding.Effect.MISSES || finding.maySilence()
        ? reported.breaking(trace.part())
        : reported.affecting(List.of(trace.alert()));
  }

  /** The rules of several documents can have the same path, so the lines are compared too. */
  private static boolean isInRecordingRule(Problem problem, Trace trace) {
    return trace.ruler().recordingRules().readBy(trace.rule().expression()).stream()
        .flatMap(rule -> rule.source().values().stream())
        .anyMatch(
            value ->
                value.path().equals(problem.path())
                    && value.line() <= problem.line()
                    && problem.line() <= value.line() + value.source().lines().count());
  }

  private static Level levelOf(Finding finding) {
    return switch (finding.effect()) {
      case CANNOT_FIRE, ALWAYS_FIRES -> Level.ERROR;
      case MISSES -> Level.WARNING;
      case NOISY, NONE -> finding.maySilence() && !finding.isNote() ? Level.WARNING : Level.NOTE;
    };
  }

  /** Applies what only the other files of the repository show. */
  private Optional<AuditFinding> refine(AuditFinding finding, Trace trace, Inspection inspection) {
    return switch (kind) {
      case ZERO_DIVISOR ->
          new MemoryLimits(inspection.wiring()).refine(finding, trace.rule().expression());
      case DUPLICATE_ALERT -> mayBeAlternative(trace) ? Optional.empty() : Optional.of(finding);
      case UNREACHABLE_THRESHOLD ->
          Optional.of(
              finding.level() == Level.ERROR ? finding.because(defaultBuckets(trace)) : finding);
      default -> Optional.of(finding);
    };
  }

  /** Names the libraries whose buckets limit an alert, directly or through recording rules. */
  private static List<Fact> defaultBuckets(Trace trace) {
    Expr expression = trace.rule().expression();
    return Stream.concat(
            Stream.of(expression),
            trace.ruler().recordingRules().readBy(expression).stream().map(Rule::expression))
        .flatMap(each -> ExprTrees.walk(each, Expr.VectorSelector.class))
        .flatMap(selector -> trace.ruler().bucketsOf(selector).stream())
        .map(
            each ->
                "reads a histogram of %s, whose option %s sets the buckets"
                    .formatted(each.library(), each.setting()))
        .flatMap(text -> Stream.of(trace.alert().origin().says(text), KEEPS_BUCKETS))
        .toList();
  }

  /** One file can hold the rules of several environments. */
  private static boolean mayBeAlternative(Trace trace) {
    return trace.isLoaded().answer() != Answer.YES || trace.unit().form() == RuleUnit.Form.RESOURCE;
  }

  private static Fact evidence(Finding finding, AlertName alert) {
    Problem problem = finding.problem();
    boolean hasOwnLines = alert.origin().isInFile() && !Mount.isEmbedded(problem.file());
    return (hasOwnLines ? Origin.stated(problem.file(), problem.line()) : alert.origin())
        .says("in " + problem.path());
  }
}
