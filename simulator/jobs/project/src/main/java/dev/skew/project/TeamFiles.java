package dev.skew.project;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.PagerComments;
import dev.skew.observe.pager.UnsentComments;
import dev.skew.observe.pager.UnsentRules;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.InputMessages;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The system, profile, rules and routing that a command uses, and the audit that applies to them.
 *
 * <p>A command either works on a project, and each named file then replaces only its own part, or
 * it uses only the named files. In both cases, the project's rules are subject to its audit and its
 * routing has its pagers, so that naming a file of the project changes no result.
 */
public final class TeamFiles {

  private final NamedFiles inUse;
  private final Optional<Project> project;
  private final boolean isCompleted;

  /** Read once, because the file may be a pipe. */
  private @Nullable SourceText routing;

  private @Nullable Audited audited;

  private record Audited(Optional<WiringReport> report, UnsentRules unsent) {}

  private TeamFiles(NamedFiles inUse, Optional<Project> project, boolean isCompleted) {
    this.inUse = inUse;
    this.project = project;
    this.isCompleted = isCompleted;
  }

  /** The named files, and those of a project for the other parts. */
  public static TeamFiles completedBy(Project project, NamedFiles named) {
    return new TeamFiles(named.or(project.files()), Optional.of(project), true);
  }

  /** Only the named files, some of which may belong to a project. */
  public static TeamFiles beside(Optional<Project> project, NamedFiles named) {
    return new TeamFiles(named, project, false);
  }

  /** The same for the project in a directory. One that is not used need not be valid. */
  public static TeamFiles beside(Path directory, NamedFiles named) {
    try {
      return beside(Project.find(directory), named);
    } catch (BadInputException invalid) {
      return beside(Optional.empty(), named);
    }
  }

  public NamedFiles inUse() {
    return inUse;
  }

  /** The routing file, with the comments for the pagers of its project. */
  public Optional<SourceText> routingFile() {
    Path file = inUse.routing().orElse(null);
    if (file != null && routing == null) {
      List<String> pagers =
          project.filter(each -> each.hasRouting(file)).map(Project::pagers).orElse(List.of());
      routing =
          new SourceText(
              file.toString(), PagerComments.addTo(InputFiles.routingText(file), pagers));
    }
    return Optional.ofNullable(routing);
  }

  /**
   * The routing for a run: the file or the default, with the rules whose alerts never arrive. Empty
   * if the default applies as it is.
   */
  public Optional<SourceText> routing() {
    UnsentRules unsent = audit().unsent();
    if (unsent.entries().isEmpty()) {
      return routingFile();
    }
    SourceText file =
        routingFile()
            .orElseGet(
                () ->
                    new SourceText(
                        "the default routing",
                        DefaultRouting.of(audit().report().orElseThrow().alerts()).text()));
    return Optional.of(new SourceText(file.name(), UnsentComments.addTo(file.text(), unsent)));
  }

  private Audited audit() {
    if (audited == null) {
      Optional<WiringReport> report = WiringReport.of(monitoring());
      audited = new Audited(report, report.map(WiringReport::unsentRules).orElse(UnsentRules.NONE));
    }
    return audited;
  }

  private Optional<Project> auditedProject() {
    return project
        .filter(each -> !each.monitoring().isEmpty() && !inUse.rules().isEmpty())
        .filter(each -> isCompleted || inUse.rules().stream().anyMatch(each::hasRules));
  }

  /** The files and directories of the project's monitoring; none unless its audit applies. */
  public List<Path> monitoringPaths() {
    return auditedProject().map(Project::monitoring).orElse(List.of());
  }

  /** The files there, with the named ones in place of those that they replace. */
  public List<RepositoryFile> monitoring() {
    return auditedProject()
        .map(each -> new StandIns(each, inUse, routingFile()).applyTo(each.monitoringFiles()))
        .orElse(List.of());
  }

  /** The files to audit: the project's monitoring, or else the rules with their routing. */
  public List<RepositoryFile> toAudit(List<RuleSource> rules) {
    List<RepositoryFile> monitoring = monitoring();
    return monitoring.isEmpty()
        ? routingFile().map(file -> WiringReport.filesOf(rules, file)).orElse(List.of())
        : monitoring;
  }

  /** One line that says which files of the project are used; empty outside a project. */
  public Optional<String> summary() {
    return project
        .map(each -> isCompleted ? describeUse(each) : describeDisuse(each))
        .filter(line -> !line.isEmpty())
        .map(ControlCharacters::toSpaces);
  }

  private String describeUse(Project used) {
    List<Path> own = inUse.paths().stream().filter(used::has).toList();
    List<Path> others = inUse.paths().stream().filter(each -> !used.has(each)).toList();
    return own.isEmpty() && auditedProject().isEmpty()
        ? ""
        : "using %sthis project's %s; --no-project ignores it"
            .formatted(
                others.isEmpty() ? "" : InputFiles.listing(others) + ", and ",
                own.isEmpty()
                    ? "audit"
                    : InputFiles.listing(own)
                        + (auditedProject().isPresent() ? ", with its audit" : ""));
  }

  private String describeDisuse(Project unused) {
    List<Path> left =
        inUse.or(unused.files()).paths().stream()
            .filter(each -> !inUse.paths().contains(each))
            .toList();
    if (left.isEmpty()) {
      return auditedProject().isPresent() ? "using the named files, with this project's audit" : "";
    }
    return "not using this project's %s%s"
        .formatted(
            InputFiles.listing(left),
            auditedProject().isPresent() ? "; its audit applies to the named rules" : "");
  }

  /** Says what is used, and warns once of each reason for which alerts are never sent. */
  public void announce(InputMessages messages) {
    summary().ifPresent(messages::note);
    if (isCompleted && inUse.rules().isEmpty()) {
      messages.note("this project has no alert rules, so the alerts are Skew's built-in ones");
    }
    audit().unsent().entries().stream()
        .flatMap(each -> each.whyUnsent().stream())
        .distinct()
        .limit(InputFiles.MAX_LISTED)
        .forEach(reason -> messages.warn("some alerts page nobody; see skew audit: " + reason));
  }
}
