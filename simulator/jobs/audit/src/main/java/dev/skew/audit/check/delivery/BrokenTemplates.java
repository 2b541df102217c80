package dev.skew.audit.check.delivery;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.victoria.VictoriaStack;
import dev.skew.observe.promql.Quotes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the settings of integrations whose templates fail. Alertmanager notices this only when it
 * notifies.
 */
final class BrokenTemplates {
  private static final Pattern CALL =
      Pattern.compile("\\{\\{-?\\s*+template\\s++\"([\\w. /-]++)\"");
  private static final Pattern DEFINITION =
      Pattern.compile("\\b(?:define|block)\\s++\\\\?[\"`]([\\w. /-]++)");
  private static final Pattern CONDITION =
      Pattern.compile("\\{\\{-?\\s*+(if|with|range\\s++\\.Alerts\\.Resolved)\\b");
  private static final Pattern BUILT_IN =
      Pattern.compile(
          "__(alertmanager(URL)?|subject|description|text_alert_list(_markdown)?)|\\w+\\.default\\.\\w+");

  /** A function to which an action pipes data that only Alertmanager has. */
  private static final Pattern PIPE =
      Pattern.compile(
          "\\{\\{-?\\s*+\\.(?:(?:Common|Group)?(?:Labels|Annotations)|Status)[\\w.]*+\\s*+\\|\\s*+(\\w++)");

  /** The template functions of Go and of Alertmanager 0.34. */
  private static final List<String> FUNCTIONS =
      List.of(
          "and",
          "or",
          "not",
          "eq",
          "ne",
          "lt",
          "le",
          "gt",
          "ge",
          "call",
          "html",
          "js",
          "urlquery",
          "index",
          "slice",
          "len",
          "print",
          "printf",
          "println",
          "toUpper",
          "toLower",
          "title",
          "trimSpace",
          "join",
          "match",
          "safeHtml",
          "safeUrl",
          "urlUnescape",
          "reReplaceAll",
          "stringSlice",
          "routeLabels",
          "date",
          "tz",
          "now",
          "since",
          "humanizeDuration",
          "toDate",
          "mustToDate",
          "toJson",
          "base64encode",
          "base64decode",
          "list",
          "append",
          "dict");

  private final CheckInfo info;
  private final Wiring wiring;

  /** The files that define each template; null until one is called. */
  private @Nullable Map<String, List<String>> definitions;

  BrokenTemplates(CheckInfo info, Wiring wiring) {
    this.info = info;
    this.wiring = wiring;
  }

  Stream<AuditFinding> in(Router router) {
    return Integration.of(router).stream()
        .flatMap(
            integration ->
                integration
                    .settings()
                    .descendants()
                    .flatMap(
                        setting ->
                            checkFunctions(setting).or(() -> checkCalls(setting, router)).stream())
                    .min(Comparator.comparing(AuditFinding::level))
                    .map(each -> each.breaking(integration.part()))
                    .stream());
  }

  private Optional<AuditFinding> checkFunctions(ConfigFile setting) {
    return names(PIPE, setting.text())
        .filter(name -> !FUNCTIONS.contains(name))
        .findFirst()
        .map(
            name ->
                info.error(
                    setting.origin(),
                    "notifications fail, because the templates of Alertmanager have no function "
                        + name,
                    "use a function that they have, such as or and toUpper"));
  }

  private Optional<AuditFinding> checkCalls(ConfigFile setting, Router router) {
    String text = setting.text();
    List<String> own = names(DEFINITION, text).toList();
    for (MatchResult call : CALL.matcher(text).results().toList()) {
      String name = call.group(1);
      Answer isLoaded =
          BUILT_IN.matcher(name).matches() || own.contains(name)
              ? Answer.YES
              : isLoaded(name, router);
      if (isLoaded != Answer.YES) {
        Level level =
            CONDITION.matcher(text).region(0, call.start()).find() ? Level.WARNING : Level.ERROR;
        AuditFinding finding =
            info.at(
                setting.origin(),
                level,
                "notifications fail, because Alertmanager loads no template " + Quotes.quote(name),
                "define it in a file that is mounted and listed under templates");
        return Optional.of(
            isLoaded == Answer.NO
                ? finding
                : finding
                    .asNote()
                    .because(Origin.ASSUMED.says("no file outside these inputs defines it")));
      }
    }
    return Optional.empty();
  }

  private Answer isLoaded(String template, Router router) {
    ConfigFile file = router.file();
    // The Alertmanager resource lists the templates for a base that is itself a resource.
    boolean isResource = !file.root().path().isEmpty();
    List<String> patterns = file.texts("templates");
    if (!isResource && patterns.isEmpty() && file.text("templates").isEmpty()) {
      return Answer.NO;
    }
    List<String> files = filesDefining(template);
    Answer isDefined =
        files.isEmpty() && !VictoriaStack.definesTemplate(template, wiring.repository())
            ? Answer.UNKNOWN
            : Answer.YES;
    return wiring.containers().stream()
        .filter(router::isRunBy)
        .flatMap(
            container ->
                patterns.stream()
                    .map(pattern -> loads(container, pattern, files).orElse(isDefined)))
        .reduce(Answer::or)
        .orElse(isDefined);
  }

  /** Returns empty if Skew does not read all files that the pattern can match. */
  private static Optional<Answer> loads(Container container, String pattern, List<String> files) {
    String path = FileNames.resolve(container.configurationPath(), pattern);
    boolean isKnown =
        path.endsWith(".tmpl")
            && !Placeholders.areIn(path)
            && container.isKnownAt(path)
            && container.mounts().stream()
                .flatMap(each -> each.source().stream())
                .noneMatch(Mount::isEmbedded);
    return isKnown
        ? Optional.of(
            Answer.of(
                files.stream()
                    .flatMap(each -> container.pathsOf(each).stream())
                    .anyMatch(FileNames.glob(path))))
        : Optional.empty();
  }

  /** A file is also a template of its own name. */
  private List<String> filesDefining(String template) {
    if (definitions == null) {
      Map<String, List<String>> found = new TreeMap<>();
      for (String file : wiring.repository().files().keySet()) {
        Stream<String> defined =
            wiring.repository().linesOf(file).stream()
                .filter(line -> line.contains("{{"))
                .flatMap(line -> names(DEFINITION, line));
        Stream.concat(Stream.of(FileNames.last(file)), defined)
            .forEach(name -> found.computeIfAbsent(name, key -> new ArrayList<>()).add(file));
      }
      definitions = found;
    }
    return definitions.getOrDefault(template, List.of());
  }

  private static Stream<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(each -> each.group(1));
  }
}
