package dev.skew.observe.pager;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.pager.Route.Grouping;
import dev.skew.observe.pager.TimeInterval.Field;
import dev.skew.observe.pager.TimeInterval.Period;
import dev.skew.observe.pager.TimeInterval.Range;
import dev.skew.observe.promql.Durations;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a {@link Routing} as YAML. It holds no credentials, so none can reach the output. */
final class RoutingWriter {

  private RoutingWriter() {}

  static String write(Routing routing) {
    Map<String, TimeInterval> intervals = new TreeMap<>();
    return PagerComments.of(routing)
        + "route:\n"
        + route(routing.root(), Grouping.DEFAULT, intervals).indent(2)
        + block("receivers", routing.receivers().values(), RoutingWriter::receiver)
        + block("inhibit_rules", routing.inhibitions(), RoutingWriter::inhibition)
        + block("time_intervals", intervals.values(), RoutingWriter::interval);
  }

  private static String route(Route route, Grouping parent, Map<String, TimeInterval> used) {
    route.muteIntervals().forEach(each -> used.put(each.name(), each));
    route.activeIntervals().forEach(each -> used.put(each.name(), each));
    return line("receiver", route.receiver())
        + texts("matchers", route.matchers(), Matchers::format)
        + (route.isContinued() ? "continue: true\n" : "")
        + (route.grouping().equals(parent) ? "" : grouping(route.grouping()))
        + texts("mute_time_intervals", route.muteIntervals(), TimeInterval::name)
        + texts("active_time_intervals", route.activeIntervals(), TimeInterval::name)
        + block("routes", route.routes(), each -> route(each, route.grouping(), used));
  }

  private static String grouping(Grouping grouping) {
    return flow("group_by", grouping.labels(), YamlText::quoted)
        + line("group_wait", Durations.format(grouping.waitMillis()))
        + line("group_interval", Durations.format(grouping.intervalMillis()))
        + line("repeat_interval", Durations.format(grouping.repeatMillis()));
  }

  private static String receiver(Receiver receiver) {
    StringBuilder yaml = new StringBuilder(line("name", receiver.name()));
    Map<String, String> labels = receiver.labels().toMap();
    labels.remove("name");
    if (!labels.isEmpty()) {
      yaml.append("labels:\n");
      labels.forEach((name, value) -> yaml.append("  ").append(line(YamlText.quoted(name), value)));
    }
    for (IntegrationType type : IntegrationType.values()) {
      String placeholders =
          type.required().stream()
              .map(keys -> line(keys.get(0), "<secret>"))
              .collect(Collectors.joining());
      yaml.append(
          block(
              type.key(),
              receiver.integrations().stream().filter(each -> each.type() == type).toList(),
              each -> placeholders + "send_resolved: " + each.sendsResolved()));
    }
    return yaml.toString();
  }

  private static String inhibition(Inhibition inhibition) {
    return texts("source_matchers", inhibition.source(), Matchers::format)
        + texts("target_matchers", inhibition.target(), Matchers::format)
        + flow("equal", inhibition.equal(), YamlText::quoted);
  }

  private static String interval(TimeInterval interval) {
    return line("name", interval.name())
        + block("time_intervals", interval.periods(), RoutingWriter::period);
  }

  private static String period(Period period) {
    StringBuilder yaml = new StringBuilder(line("location", period.location().getId()));
    period
        .fields()
        .forEach(
            (field, ranges) -> yaml.append(flow(field.key(), ranges, each -> range(field, each))));
    return yaml.toString();
  }

  private static String range(Field field, Range range) {
    List<String> days = TimeInterval.WEEKDAY_NAMES;
    return switch (field) {
      case TIMES ->
          "{start_time: %s, end_time: %s}".formatted(time(range.first()), time(range.last() + 1));
      case WEEKDAYS -> YamlText.quoted(days.get(range.first()) + ":" + days.get(range.last()));
      default -> YamlText.quoted(range.first() + ":" + range.last());
    };
  }

  private static String time(int minutes) {
    return String.format(Locale.ROOT, "'%02d:%02d'", minutes / 60, minutes % 60);
  }

  private static String line(String key, String text) {
    return key + ": " + YamlText.blockValue(text) + "\n";
  }

  private static <T> String texts(String key, List<T> items, Function<T, String> text) {
    return items.isEmpty() ? "" : flow(key, items, text.andThen(YamlText::quoted));
  }

  private static <T> String flow(String key, Collection<T> items, Function<T, String> yaml) {
    return items.stream().map(yaml).collect(Collectors.joining(", ", key + ": [", "]\n"));
  }

  private static <T> String block(String key, Collection<T> items, Function<T, String> yaml) {
    return items.stream()
        .map(each -> "-" + yaml.apply(each).indent(2).substring(1))
        .collect(Collectors.joining("", items.isEmpty() ? "" : key + ":\n", ""));
  }
}
