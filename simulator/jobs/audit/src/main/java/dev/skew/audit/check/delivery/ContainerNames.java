package dev.skew.audit.check.delivery;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.Container;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the names by which rules select the series of cAdvisor with those of Compose. */
final class ContainerNames {
  private static final String NAME = "name";
  private static final String SERVICE = "container_label_com_docker_compose_service";
  private static final Pattern PREFIX = Pattern.compile("([\\w-]+)\\.[*+]");

  private final CheckInfo info;
  private final Wiring wiring;
  private final List<Container> services;

  ContainerNames(CheckInfo info, Wiring wiring) {
    this.info = info;
    this.wiring = wiring;
    this.services =
        wiring.containers().stream()
            .filter(each -> each.workload().isEmpty() && !each.isOfAnsible())
            .toList();
  }

  /** The host can run further containers, so only a name that is near a known one is reported. */
  Optional<AuditFinding> check(String metric, LabelMatcher matcher, Origin place) {
    if (!metric.startsWith("container_")
        || !List.of(NAME, SERVICE).contains(matcher.name())
        || wiring.jobs().stream().anyMatch(job -> job.metricRelabeling().mayWrite(matcher.name()))
        || services.stream().anyMatch(each -> mayMatch(matcher, each))) {
      return Optional.empty();
    }
    Matcher prefix = PREFIX.matcher(matcher.value());
    List<String> values = prefix.matches() ? List.of(prefix.group(1)) : matcher.listedValues();
    return Stream.concat(
            services.stream().filter(each -> values.contains(each.name())),
            services.stream()
                .filter(each -> values.stream().anyMatch(value -> isNear(value, each))))
        .findFirst()
        .map(meant -> finding(matcher, meant, place));
  }

  private static boolean mayMatch(LabelMatcher matcher, Container service) {
    if (matcher.name().equals(SERVICE)) {
      return matcher.matches(service.name());
    }
    List<String> stated = statedNames(service);
    if (!stated.isEmpty()) {
      return stated.stream()
          .anyMatch(name -> matcher.matches(name) || mayBeFilledTo(name, matcher, service));
    }
    Pattern generated =
        Pattern.compile(".+[-_]" + Pattern.quote(service.name()) + "([-_]\\d+|\\..+)");
    // A generated name begins with the project, which any pattern can mean.
    return matcher.listedValues().isEmpty()
        || matcher.listedValues().stream().anyMatch(generated.asMatchPredicate());
  }

  private static boolean mayBeFilledTo(String name, LabelMatcher matcher, Container service) {
    return Placeholders.areIn(name)
        && (matcher.value().contains(service.name()) || service.name().contains(matcher.value()));
  }

  private static boolean isNear(String value, Container service) {
    return Stream.concat(Stream.of(service.name()), statedNames(service).stream())
        .anyMatch(name -> name.equals(value) || Spellings.areRelated(dashed(value), dashed(name)));
  }

  private static String dashed(String name) {
    return name.replace('_', '-');
  }

  private static List<String> statedNames(Container service) {
    return service.definitions().stream()
        .map(each -> each.text("container_name"))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  private AuditFinding finding(LabelMatcher matcher, Container meant, Origin place) {
    Optional<String> name =
        matcher.name().equals(SERVICE)
            ? Optional.of(meant.name())
            : statedNames(meant).stream().findFirst();
    String generated = "PROJECT-" + meant.name() + "-1";
    return info.warning(
            place,
            "the rule selects %s, but the deployment has %s"
                .formatted(matcher, name.orElse(generated)),
            name.map(each -> "write " + each)
                .orElse(
                    "select "
                        + LabelMatcher.equal(SERVICE, meant.name())
                        + ", or set container_name"))
        .because(meant.origin().says("defines the service " + meant.name()));
  }
}
