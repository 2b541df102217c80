package dev.skew.audit.format;

import dev.skew.audit.Audit;
import dev.skew.audit.Checks;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Stage;
import dev.skew.kernel.text.JsonObject;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An audit in SARIF 2.1.0, for code scanning. Silenced findings are left out. */
public final class AuditSarif {
  /** Code scanning requires a file for every result, but not that the file exists. */
  private static final Origin SERVER_STAND_IN = Origin.stated("prometheus-server", 1);

  /** A link to the manual would lead nowhere from a report. */
  private static final Pattern LINK = Pattern.compile("\\[([^\\[\\]]+)]\\([^)]+\\)");

  private final Audit audit;
  private final UnaryOperator<Origin> inRepository;
  private final Map<UUID, Integer> occurrences = new HashMap<>(); // never iterated

  private AuditSarif(Audit audit, UnaryOperator<Origin> inRepository) {
    this.audit = audit;
    this.inRepository = inRepository;
  }

  /**
   * Writes the log.
   *
   * @param inRepository gives a place in a file its path from the root of the repository
   */
  public static void write(
      JsonObject json, Audit audit, String version, UnaryOperator<Origin> inRepository) {
    json.put("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
        .put("version", "2.1.0")
        .putObjects(
            "runs",
            List.of(audit),
            (run, each) -> new AuditSarif(each, inRepository).writeRun(run, version));
  }

  private void writeRun(JsonObject run, String version) {
    run.putObject("tool")
        .putObject("driver")
        .put("name", "Skew")
        .put("version", version)
        .putObjects("rules", Checks.described(), AuditSarif::writeRule);
    run.putObjects("results", audit.findings(), this::writeResult);
  }

  private static void writeRule(JsonObject rule, CheckInfo check) {
    String finds = escapeBraces(LINK.matcher(check.help()).replaceAll("$1"));
    String help =
        "%s\n\nSee `%s` in the manual of Skew. To silence a finding, write `# skew ignore %s: REASON` above its line."
            .formatted(finds, check.page(), check.name());
    rule.put("id", check.name());
    rule.putObject("shortDescription").put("text", check.name().replace('-', ' '));
    rule.putObject("fullDescription").put("text", finds.replace("`", ""));
    rule.putObject("help").put("text", help.replace("`", "")).put("markdown", help);
    rule.putObject("properties").put("tags", check.stages().stream().map(Stage::label).toList());
  }

  private void writeResult(JsonObject result, AuditFinding finding) {
    result.put("ruleId", finding.check()).put("level", finding.level().label());
    String text = finding.message() + "\n" + String.join("\n", AuditText.details(finding, audit));
    // Brackets would start a link (section 3.11.6).
    result.putObject("message").put("text", escapeBraces(text.replaceAll("[\\[\\]]", "\\\\$0")));
    result.putObjects("locations", List.of(audit.asShown(finding)), this::writeLocation);
    result.putObject("partialFingerprints").put("skewFinding/v1", fingerprint(finding));
    result.putIfPresent(
        "baselineState", audit.baseline().map(each -> each.isNew(finding) ? "new" : "unchanged"));
  }

  /** A single brace would start a placeholder (section 3.11.5). */
  private static String escapeBraces(String text) {
    return text.replaceAll("[{}]", "$0$0");
  }

  /** Leaves out the place, and the message where possible, since that can have paths and counts. */
  private String fingerprint(AuditFinding finding) {
    String subject =
        finding.alerts().isEmpty()
            ? finding.message()
            : finding.alerts().stream()
                .map(AlertName::name)
                .sorted()
                .collect(Collectors.joining("\n"));
    UUID hash =
        UUID.nameUUIDFromBytes((finding.check() + "\n" + subject).getBytes(StandardCharsets.UTF_8));
    return hash + ":" + occurrences.merge(hash, 1, Integer::sum);
  }

  private void writeLocation(JsonObject location, AuditFinding finding) {
    Origin place = placeInFile(finding).map(inRepository).orElse(SERVER_STAND_IN);
    String path =
        Stream.of(place.source().split("/", -1))
            .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"))
            .collect(Collectors.joining("/"));
    JsonObject physical = location.putObject("physicalLocation");
    physical
        .putObject("artifactLocation")
        .put("uri", path.startsWith("/") ? "file://" + path : path);
    physical.putObject("region").put("startLine", place.line());
    if (!finding.place().isInFile()) {
      location.putObjects(
          "logicalLocations",
          List.of(finding.place()),
          (logical, each) -> logical.put("name", each.source()));
    }
  }

  /** A finding on a server is shown at its evidence, or at an alert that it affects. */
  private static Optional<Origin> placeInFile(AuditFinding finding) {
    Stream<Origin> related =
        Stream.concat(
            finding.evidence().stream().map(Fact::origin),
            finding.alerts().stream().map(AlertName::origin));
    return Stream.concat(Stream.of(finding.place()), related).filter(Origin::isInFile).findFirst();
  }
}
