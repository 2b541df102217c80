package dev.skew.rehearse.runbook;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.scenario.SourceText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a team's runbooks, in Skew's YAML or in Markdown, and links its alerts to them. */
public final class TeamRunbooks {

  private static final Pattern MARKDOWN = Pattern.compile("(?i)\\.(md|markdown)$");
  private static final Pattern SUFFIX =
      Pattern.compile("(?i)(/_?(index|readme))?(\\.(md|markdown|html?|ya?ml))?/*$");
  private static final Pattern FRONT_MATTER = Pattern.compile("(?s)\\A--- *+\n.*?\n--- *+\n");
  private static final Pattern TITLE = Pattern.compile("(?m)^title: *+[\"']?(.+?)[\"']?$");

  /** A heading at the start of a text, or after a comment there. */
  private static final Pattern HEADING =
      Pattern.compile("\\A(?:<!--(?s:.*?)-->\\s*+)?(?:#++ (.+)|(.+)\n=++ *+)(?:\n|\\z)");

  private TeamRunbooks() {}

  /**
   * Returns a runbook if it is valid. Any Markdown is.
   *
   * @param file its name, for messages
   * @param commandValidator returns the error in a shell line, if any
   */
  public static SourceText validate(
      String file, SourceText runbook, Function<String, Optional<String>> commandValidator)
      throws BadFileException {
    if (!isMarkdown(runbook.name())) {
      Runbook.read(file, runbook.text(), commandValidator);
    }
    return runbook;
  }

  public static boolean isMarkdown(String file) {
    return MARKDOWN.matcher(file).find();
  }

  /**
   * Parses runbooks whose commands have been validated. An alert refers to the one that its {@code
   * runbook_url} or {@code runbook} annotation names, or else to the one with its own name.
   *
   * @param files named by their paths below the directory of runbooks
   */
  public static List<Runbook> read(List<SourceText> files, List<Rule.Alerting> alerts)
      throws BadFileException {
    List<String> stems = files.stream().map(file -> key(lastPart(path(file.name())))).toList();
    List<Runbook> runbooks = new ArrayList<>();
    Map<String, Runbook> index = new HashMap<>(); // never iterated
    for (SourceText file : files) {
      String path = path(file.name());
      boolean isUnique = Collections.frequency(stems, key(lastPart(path))) == 1;
      Runbook runbook =
          isMarkdown(file.name())
              ? document(isUnique ? lastPart(path) : path, file.text())
              : Runbook.read(file.name(), file.text(), line -> Optional.empty());
      Runbook other = index.put(key(runbook.name()), runbook);
      if (other != null) {
        String message = "another runbook is also named " + other.name() + "; rename one";
        throw new BadFileException(List.of(new Problem(file.name(), 1, 1, "", message)));
      }
      runbooks.add(runbook);
    }
    Map<String, List<String>> linked = new HashMap<>(); // never iterated
    for (Rule.Alerting alert : alerts) {
      Map<String, String> annotations = AlertTemplate.texts(alert.annotations());
      Stream.of(annotations.get("runbook_url"), annotations.get("runbook"), alert.name())
          .filter(Objects::nonNull)
          .flatMap(reference -> find(index, reference).stream())
          .findFirst()
          .ifPresent(
              found ->
                  linked.computeIfAbsent(found.name(), key -> new ArrayList<>()).add(alert.name()));
    }
    return runbooks.stream()
        .map(each -> each.withAlerts(linked.getOrDefault(each.name(), List.of())))
        .toList();
  }

  /** The runbook that a name, path or URL refers to. Case and punctuation are ignored. */
  public static Optional<Runbook> find(List<Runbook> runbooks, String reference) {
    return runbooks.stream()
        .filter(each -> each.name().equals(reference))
        .findFirst()
        .or(() -> find(index(runbooks), reference));
  }

  /** Tries the end of the path, longest first, and then the fragment. */
  private static Optional<Runbook> find(Map<String, Runbook> index, String reference) {
    String decoded = decoded(reference.strip());
    List<String> parts = List.of(path(decoded.replaceFirst("(?s)[?#].*", "")).split("/", -1));
    return Stream.concat(
            IntStream.range(0, parts.size())
                .mapToObj(first -> String.join("", parts.subList(first, parts.size()))),
            Stream.of(decoded.replaceFirst("^[^#]*", "")))
        .map(TeamRunbooks::key)
        .filter(key -> !key.isEmpty())
        .map(index::get)
        .filter(Objects::nonNull)
        .findFirst();
  }

  private static Map<String, Runbook> index(List<Runbook> runbooks) {
    Map<String, Runbook> index = new HashMap<>(); // never iterated
    runbooks.forEach(each -> index.putIfAbsent(key(each.name()), each));
    return index;
  }

  private static String decoded(String reference) {
    try {
      return URLDecoder.decode(reference, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return reference;
    }
  }

  private static String key(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }

  /** A path without its extension. An index page stands for its directory. */
  private static String path(String file) {
    return SUFFIX.matcher(file).replaceFirst("");
  }

  private static String lastPart(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Control characters are dropped, because a terminal would act on them. */
  private static Runbook document(String path, String source) {
    String text =
        source
            .replace('\u00a0', ' ')
            .replaceAll("\r\n?", "\n")
            .replaceAll("[\\p{Cc}\\uFEFF&&[^\n\t]]", "");
    Matcher frontMatter = FRONT_MATTER.matcher(text);
    String metadata = frontMatter.find() ? frontMatter.group() : "";
    String body = text.substring(metadata.length()).strip();
    String name = path.replaceAll("[^\\p{L}\\p{N}_.-]+", "-");
    Matcher title = TITLE.matcher(metadata);
    Matcher heading = HEADING.matcher(body);
    String symptom;
    if (heading.find()) {
      symptom = Objects.requireNonNullElse(heading.group(1), heading.group(2)).strip();
    } else if (title.find()) {
      symptom = title.group(1);
    } else {
      symptom = name;
    }
    return new Runbook(name, symptom, List.of(), "", "", List.of(), body);
  }
}
