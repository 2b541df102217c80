package dev.skew.serve.cli.alert;

import dev.skew.alerts.TuneRequest;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.SourceText;
import java.util.Optional;

/**
 * A request, and the files from which the command line has read it.
 *
 * @param profile the text or built-in name of {@code --profile}
 * @param auditsProject whether the request audits the files of a project, instead of its rules and
 *     routing
 */
record TuneInputs(
    TuneRequest request,
    RuleFiles rules,
    Optional<RuleFiles> against,
    Optional<SourceText> routing,
    Optional<String> profile,
    Optional<Model> model,
    boolean auditsProject) {}
