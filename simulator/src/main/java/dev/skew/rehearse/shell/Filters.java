package dev.skew.rehearse.shell;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.shell.Flags.UnknownFlagException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What stands behind a pipe: {@code head}, {@code sort} and their like. */
final class Filters {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern FIELD = Pattern.compile("\\.([\\w-]+)|\\.?\\[(\\d*)]|\\.");

  private Filters() {}

  private static List<String> lines(Call call) {
    return call.input().lines().toList();
  }

  private static Turn print(Stream<String> lines) {
    return Turn.print(String.join("\n", lines.toList()));
  }

  static Turn head(Call call) {
    return part(call, (lines, count) -> lines.subList(0, Math.min(count, lines.size())));
  }

  static Turn tail(Call call) {
    return part(
        call, (lines, count) -> lines.subList(Math.max(0, lines.size() - count), lines.size()));
  }

  private static Turn part(Call call, BiFunction<List<String>, Integer, List<String>> part) {
    String count = String.join("", call.words()).replaceFirst("^-n?", "");
    if (!count.matches("\\d{0,6}")) {
      return Turn.fail(1, "%s: invalid number of lines: '%s'".formatted(call.tool(), count));
    }
    return print(part.apply(lines(call), count.isEmpty() ? 10 : Integer.parseInt(count)).stream());
  }

  static Turn wc(Call call) {
    String input = call.input();
    long words = Pattern.compile("\\S+").matcher(input).results().count();
    return switch (String.join(" ", call.words())) {
      case "-l" -> Turn.print(String.valueOf(lines(call).size()));
      case "-w" -> Turn.print(String.valueOf(words));
      case "-c", "-m" -> Turn.print(String.valueOf(input.length()));
      case "" -> Turn.print("%7d %7d %7d".formatted(lines(call).size(), words, input.length()));
      default -> Turn.fail(1, "wc: only -l, -w and -c are supported");
    };
  }

  static Turn sort(Call call) {
    try {
      Flags flags = Flags.read(call.words(), Set.of("k"), Set.of("n", "r", "u"));
      int column = Integer.parseInt(flags.get("0", "k").replaceFirst("[,nr].*", ""));
      Comparator<String> order =
          flags.has("n")
              ? Comparator.<String>comparingDouble(line -> number(key(line, column)))
              : Comparator.comparing(line -> key(line, column));
      order = order.thenComparing(Comparator.naturalOrder());
      Stream<String> sorted =
          lines(call).stream().sorted(flags.has("r") ? order.reversed() : order);
      return print(flags.has("u") ? sorted.distinct() : sorted);
    } catch (UnknownFlagException | NumberFormatException e) {
      return Turn.fail(2, "sort: only -n, -r, -u and -k COLUMN are supported");
    }
  }

  private static String key(String line, int column) {
    if (column == 0) {
      return line;
    }
    return Pattern.compile("\\S+")
        .matcher(line)
        .results()
        .skip(column - 1L)
        .map(MatchResult::group)
        .findFirst()
        .orElse("");
  }

  private static double number(String text) {
    Matcher number = Pattern.compile("^\\s*(-?\\d+(\\.\\d+)?)").matcher(text);
    return number.find() ? Double.parseDouble(number.group(1)) : 0;
  }

  static Turn uniq(Call call) {
    boolean isCounted = call.words().equals(List.of("-c"));
    if (!isCounted && !call.words().isEmpty()) {
      return Turn.fail(1, "uniq: only -c is supported");
    }
    List<String> kept = new ArrayList<>();
    List<Integer> counts = new ArrayList<>();
    for (String line : lines(call)) {
      int last = kept.size() - 1;
      if (last >= 0 && kept.get(last).equals(line)) {
        counts.set(last, counts.get(last) + 1);
      } else {
        kept.add(line);
        counts.add(1);
      }
    }
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < kept.size(); i++) {
      out.append(isCounted ? "%7d ".formatted(counts.get(i)) : "").append(kept.get(i)).append('\n');
    }
    return Turn.print(out.toString());
  }

  /** {@code jq} for paths alone: {@code .[].Status.leader}. */
  static Turn jq(Call call) {
    boolean isRaw = call.words().contains("-r");
    String path =
        call.words().stream().filter(each -> !each.startsWith("-")).findFirst().orElse(".");
    try {
      List<JsonNode> found = List.of(JSON.readTree(call.input()));
      Matcher steps = FIELD.matcher(path.replaceAll("\\s*\\|\\s*", ""));
      int end = 0;
      while (steps.find() && steps.start() == end) {
        end = steps.end();
        found = found.stream().flatMap(node -> step(node, steps)).toList();
      }
      if (end != steps.regionEnd()) {
        return Turn.fail(3, "jq: only paths are supported, such as .[].Status.leader");
      }
      StringBuilder out = new StringBuilder();
      for (JsonNode node : found) {
        out.append(
            isRaw && node.isTextual()
                ? node.asText()
                : JSON.writerWithDefaultPrettyPrinter().writeValueAsString(node));
        out.append('\n');
      }
      return Turn.print(out.toString());
    } catch (JsonProcessingException e) {
      return Turn.fail(2, "jq: error: input is not valid JSON; with etcdctl, use -w json");
    }
  }

  private static Stream<JsonNode> step(JsonNode node, Matcher step) {
    if (step.group(1) != null) {
      return Stream.of(orNull(node.get(step.group(1))));
    }
    if (step.group(2) == null) {
      return Stream.of(node);
    }
    return step.group(2).isEmpty()
        ? Stream.iterate(0, i -> i < node.size(), i -> i + 1).map(node::get)
        : Stream.of(orNull(node.get(Integer.parseInt(step.group(2)))));
  }

  private static JsonNode orNull(@org.jspecify.annotations.Nullable JsonNode node) {
    return node == null ? JSON.nullNode() : node;
  }
}
