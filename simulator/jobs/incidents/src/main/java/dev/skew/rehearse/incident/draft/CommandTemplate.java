package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Fills the placeholders of a rule's command from a clause, and records its assumptions. */
final class CommandTemplate {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)(?::([^}]+))?}");
  private static final Pattern LAST_FLAG = Pattern.compile(".*--([a-z-]+) ");

  /** The assumed duration of {@code chaos host reboot}. */
  private static final String REBOOT_TIME = "45s";

  private final Clause clause;
  private final ClauseTarget target;
  private final TargetResolver targets;
  private final boolean isPrimaryLost;
  private final List<String> assumptions = new ArrayList<>();

  /** With a lost primary, a promotion is a failover instead of a switchover. */
  CommandTemplate(
      Clause clause, ClauseTarget target, TargetResolver targets, boolean isPrimaryLost) {
    this.clause = clause;
    this.target = target;
    this.targets = targets;
    this.isPrimaryLost = isPrimaryLost;
  }

  List<String> assumptions() {
    return assumptions;
  }

  /**
   * Returns empty if the clause lacks a size that has no default, or has one that is out of range.
   */
  Optional<String> fill(PhraseRule rule) {
    String template = rule.template();
    String command =
        PLACEHOLDER
            .matcher(template)
            .replaceAll(found -> Matcher.quoteReplacement(value(template, found)));
    boolean hasSize = template.matches(".*\\{(duration|signed).*");
    Optional<String> lasting =
        lasting(hasSize || !rule.isFault())
            .map(length -> command + " --duration " + length)
            .filter(Commands::isValid);
    if (lasting.isEmpty() && rule.isReboot()) {
      String length = " --duration " + assume("duration", REBOOT_TIME);
      lasting = Optional.of(command + length).filter(Commands::isValid);
    }
    return lasting.or(() -> Optional.of(command).filter(Commands::isValid));
  }

  private String value(String template, MatchResult placeholder) {
    SystemTerms system = SystemTerms.of(target.group());
    return switch (placeholder.group(1)) {
      case "nodes" -> nodes(target.selector());
      case "node" -> nodes(target.nodes().get(0));
      case "successor" ->
          nodes(
              !target.isStated() && system.has(Setting.SUCCESSOR)
                  ? system.text(Setting.SUCCESSOR)
                  : target.nodes().get(0));
      case "all" -> target.isStated() ? target.selector() : nodes("role:" + target.group());
      case "old-primary" -> target.isStated() ? target.selector() : nodes(targets.formerPrimary());
      case "primary" -> targets.primary();
      case "peers" ->
          target.peers().isEmpty() ? "" : " --peers " + String.join(",", target.peers());
      case "clients" -> target.peers().isEmpty() && !system.has(Setting.LEADER) ? " --clients" : "";
      case "force" -> isPrimaryLost || clause.has("forced") ? " --force" : "";
      default -> size(placeholder.group(1)).orElseGet(() -> fallback(template, placeholder));
    };
  }

  /** The default size, which is assumed under the name of its flag. */
  private String fallback(String template, MatchResult placeholder) {
    Matcher flag = LAST_FLAG.matcher(template.substring(0, placeholder.start()));
    String subject = flag.matches() ? flag.group(1) : "";
    String size = placeholder.group(2);
    return size == null ? "" : assume(subject.matches("by|error|takes") ? "size" : subject, size);
  }

  private String nodes(String selector) {
    return target.isStated() ? selector : assume("target", selector);
  }

  private String assume(String subject, String value) {
    assumptions.add(subject + " " + value);
    return value;
  }

  private Optional<String> size(String name) {
    return switch (name) {
      case "duration" -> last(RowToken.DURATION).map(CommandTemplate::unsigned);
      case "signed" -> last(RowToken.DURATION).map(this::signed);
      case "drift" -> last(RowToken.DRIFT).map(this::signed);
      case "percent" ->
          last(RowToken.PERCENT)
              .or(() -> last(RowToken.PERCENT_ALL))
              .map(CommandTemplate::unsigned);
      case "factor" ->
          last(RowToken.FACTOR)
              .or(() -> Optional.of("2").filter(any -> clause.says("doubling")))
              .or(() -> Optional.of("3").filter(any -> clause.says("tripling")));
      case "assumed" -> Optional.empty();
      case "count" -> last(RowToken.NUMBER);
      case "bandwidth" -> last(RowToken.BANDWIDTH);
      default -> throw new IllegalStateException("unknown placeholder " + name);
    };
  }

  /** The new value in "from 5 ms to 200 ms" and in "to 200 ms from 5 ms". */
  private Optional<String> last(String tokenClass) {
    return indexes(tokenClass)
        .filter(index -> !clause.says("length", index) && !clause.says("old-value", index - 1))
        .mapToObj(index -> clause.tokens().get(index).value())
        .reduce((first, second) -> second);
  }

  private IntStream indexes(String tokenClass) {
    return clause.positions().filter(index -> clause.word(index).equals(tokenClass));
  }

  private Optional<String> lasting(boolean needsPreposition) {
    return indexes(RowToken.DURATION)
        .filter(
            index ->
                clause.says("length", index)
                    || !(needsPreposition
                        || clause.says("not-a-length", index - 1)
                        || clause.says("not-a-length", index + 1)))
        .mapToObj(index -> unsigned(clause.tokens().get(index).value()))
        .findFirst();
  }

  private String signed(String size) {
    if (size.startsWith("-") || clause.says("backward")) {
      return "-" + unsigned(size);
    }
    String forward = "+" + unsigned(size);
    return size.startsWith("+") || clause.says("forward") ? forward : assume("direction", forward);
  }

  private static String unsigned(String size) {
    return size.replaceFirst("^[+-]", "");
  }
}
