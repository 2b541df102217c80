package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.scrape.Address;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the addresses and credentials of receivers that still have a value from a tutorial. */
record SampleValues(RoutingDeployment deployment) {
  /**
   * Matches a sample value, as in {@code your-password}, {@code CHANGE_ME}, {@code T000/XXXX} and
   * {@code <webhook-id>}.
   */
  private static final Pattern SAMPLE =
      Pattern.compile(
          "(?i)^password$|(?<![a-z0-9])(your[-_/]|(change|replace)[-_/]?(me|this|with)|placeholder|x{3,}+(?![a-z0-9]))|<(?!secret>)[\\w -]++>");

  static final Fact IS_NOT_REAL =
      Origin.ASSUMED.says("addresses and credentials that look like samples do not work");

  /** Only a file that is mounted as it is proves that Alertmanager gets the value. */
  Optional<AuditFinding> check(Integration integration) {
    if (isLocalMail(integration)
        || integration.settingWithVariable().isPresent()
        || isMountedWithScript()) {
      return Optional.empty();
    }
    boolean isProven = deployment.isMountedUnchanged();
    return integration
        .addressesAndCredentials()
        .filter(each -> isSample(each.text()) && (isProven || !Placeholders.areIn(each.text())))
        .filter(each -> !isMalformedUrl(each))
        .filter(each -> deployment.wiring().references().editorOf(each.text()).isEmpty())
        .findFirst()
        .map(
            each ->
                ConnectionChecks.WRONG_ADDRESS
                    .at(
                        each.origin(),
                        isProven ? Level.WARNING : Level.NOTE,
                        "this address or credential of a receiver looks like a sample value",
                        "write the real value, or read it from a file with a key such as api_url_file")
                    .because(IS_NOT_REAL)
                    .unless(deployment.editingScript()));
  }

  private boolean isMountedWithScript() {
    String id = deployment.router().file().id();
    return deployment.wiring().containers().stream()
        .filter(each -> (each.name() + " " + each.program()).contains("alertmanager"))
        .anyMatch(each -> each.hasOtherFiles() && !each.pathsOf(id).isEmpty());
  }

  /** The check of the whole file reports such a value. */
  private static boolean isMalformedUrl(ConfigFile setting) {
    return setting.root().path().endsWith("url") && !setting.text().contains("://");
  }

  private static boolean isSample(String text) {
    boolean isExampleMailbox =
        text.contains("@")
            && !text.contains(":")
            && Stream.of(text.split(",", -1))
                .allMatch(
                    each -> Address.parse(each.strip()).filter(Address::isExample).isPresent());
    return isExampleMailbox
        || (!text.contains("{{") && !text.startsWith("ENC[") && SAMPLE.matcher(text).find());
  }

  /** A mail server for development accepts any password and any recipient. */
  private static boolean isLocalMail(Integration integration) {
    return integration.list().equals("email_configs")
        && integration
            .destination()
            .filter(each -> each.text().matches("[\\w-]+:\\d+|.*:1025|.*mailtrap.*"))
            .isPresent();
  }
}
