package dev.skew.audit.check.delivery;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.observe.template.ReceiverTemplate;
import dev.skew.observe.template.TemplateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The named templates that the receivers of one routing can call. */
final class TemplateLibrary {
  private static final Fact IS_LOADED =
      Origin.ASSUMED.says("Alertmanager loads the template files whose names fit its patterns");

  private final TemplateSetup setup;
  private final TemplateCatalog catalog;
  private final int release;
  private final boolean isVerbatim;
  private final List<Fact> assumptions;
  private final List<File> files = new ArrayList<>();
  private final List<Fact> syntaxErrors = new ArrayList<>();
  private boolean hasUnparsedFile;

  /** A file that could be parsed. */
  private record File(TemplateText text, ReceiverTemplate template) {}

  TemplateLibrary(TemplateSetup setup, TemplateCatalog catalog) {
    this.setup = setup;
    this.catalog = catalog;
    this.release = setup.release();
    this.isVerbatim = setup.isVerbatim();
    List<TemplateText> loaded = setup.loaded(catalog);
    boolean isPresumed = loaded.isEmpty() && !setup.isComplete();
    this.assumptions = isPresumed ? List.of(IS_LOADED) : List.of();
    (isPresumed ? setup.presumed(catalog) : loaded).forEach(this::add);
  }

  private void add(TemplateText text) {
    try {
      files.add(new File(text, ReceiverTemplate.parse(text.text(), release)));
    } catch (TemplateException e) {
      hasUnparsedFile = true;
      if (isFinal(text, e.offset())) {
        syntaxErrors.add(text.originAt(e.offset()).says(String.valueOf(e.getMessage())));
      }
    }
  }

  int release() {
    return release;
  }

  /** What a finding inside a file takes for granted. */
  List<Fact> assumptions() {
    return assumptions;
  }

  List<Fact> syntaxErrors() {
    return syntaxErrors;
  }

  /** Whether Alertmanager gets the action at a position as it is written. */
  boolean isFinal(TemplateText text, int offset) {
    return isVerbatim || text.isFinalAt(offset);
  }

  /** Whether a name that it does not find is certainly undefined. */
  boolean isComplete() {
    return setup.isComplete();
  }

  /** A later file replaces the templates of earlier ones, and those of Alertmanager. */
  Optional<ReceiverTemplate> find(String name) {
    return files.stream()
        .filter(
            each -> each.template().defines(name) || FileNames.last(each.text().id()).equals(name))
        .reduce((earlier, later) -> later)
        .map(File::template)
        .or(() -> ReceiverTemplate.builtIn(name, release))
        .or(() -> mayBeElsewhere(name) ? Optional.of(ReceiverTemplate.UNREAD) : Optional.empty());
  }

  /** A running server can be newer than Skew, and lists the defaults of all its settings. */
  private boolean mayBeElsewhere(String name) {
    return ((hasUnparsedFile || !isComplete()) && catalog.mayDefine(name))
        || (!setup.file().origin().isInFile() && name.contains(".default."));
  }

  /** Returns empty unless the template is one of the files. */
  Optional<TemplateText> textOf(ReceiverTemplate template) {
    return files.stream()
        .filter(each -> each.template().equals(template))
        .map(File::text)
        .findFirst();
  }
}
