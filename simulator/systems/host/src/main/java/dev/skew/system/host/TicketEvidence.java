package dev.skew.system.host;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.host.Defect;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeAddresses;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a ticket has anything that a team could check. It does not judge whether the
 * evidence is true or fits the fault, so a request for more reveals nothing about the cause.
 */
record TicketEvidence(Cluster cluster) {

  /** What a team that asks for evidence accepts. */
  static final String ACCEPTED =
      "the node, alert, metric or tool that shows it, or a figure with its unit";

  /** A number with a unit, or the status of a failed HTTP request. */
  private static final Pattern FIGURE =
      Pattern.compile(
          "\\d ?(%|/s|(percent|ppm|[mun]?s|sec\\w*|min\\w*|[kmgt]i?b)\\b)|\\b[45]\\d\\d\\b",
          Pattern.CASE_INSENSITIVE);

  /** The starts of the tools and observations that {@link Defects} ties to no single defect. */
  private static final Pattern OBSERVATION =
      Pattern.compile(
          "(?<![a-z])(curl|nslookup|dig\\b|dmesg|journal|logs?\\b|trace|graph|dashboard|iptables"
              + "|firewall|qdisc|switch|link|cable|leader|quorum|lag|queue|backlog|pool|scan|archiv"
              + "|certificate|ssd|drive|swap|time\\b|answer|refus|crash|hang|stall|stuck|fr[eo]e?z"
              + "|offline|inactive|boot|isolat|cut off|connect)",
          Pattern.CASE_INSENSITIVE);

  /** The name of an alert or a metric, such as {@code ForkDetected} or {@code app_info}. */
  private static final Pattern IDENTIFIER = Pattern.compile("\\w*[a-z][A-Z_]\\w+");

  private static final Pattern CAMEL_HUMP = Pattern.compile("(?<=[a-z])(?=[A-Z])");

  boolean isCheckable(String evidence) {
    return FIGURE.matcher(evidence).find()
        || namesObservation(CAMEL_HUMP.matcher(evidence).replaceAll(" "))
        || components().anyMatch(name -> mentions(evidence, name))
        || IDENTIFIER.matcher(evidence).results().anyMatch(name -> isInRules(name.group()));
  }

  private static boolean namesObservation(String words) {
    return OBSERVATION.matcher(words).find()
        || Stream.of(Defect.values()).anyMatch(each -> Defects.isSuggested(each, words));
  }

  /** The names and addresses of the nodes, and the names of the services and time servers. */
  private Stream<String> components() {
    Names names = Names.of(cluster.scenario());
    return Stream.of(
            cluster.members().stream().map(each -> each.id().name()),
            cluster.members().stream().map(each -> NodeAddresses.ofMachine(each.id())),
            Plugins.of(Placed.Guest.class).stream().flatMap(each -> each.programs(names).stream()),
            Placed.workloads(names).stream(),
            cluster.clocks().sources().names().stream())
        .flatMap(each -> each);
  }

  /** A team's own rules must not change a run, so only the built-in ones count. */
  private boolean isInRules(String name) {
    return cluster.scenario().model().ruleFiles().stream()
        .anyMatch(file -> mentions(file.text(), name));
  }

  static boolean mentions(String text, String name) {
    return Pattern.compile("(?<![\\w.])" + Pattern.quote(name) + "(?![\\w-])").matcher(text).find();
  }
}
