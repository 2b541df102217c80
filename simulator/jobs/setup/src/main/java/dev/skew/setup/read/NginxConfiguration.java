package dev.skew.setup.read;

import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The nginx configuration of one container, which states where nginx passes requests. */
final class NginxConfiguration {
  private static final String DIRECTORY = "/etc/nginx/";
  private static final String MAIN_FILE = "(?:/etc/nginx|.*/nginx/conf)/nginx\\.conf";

  /** What the main files of the usual images include. */
  private static final String INCLUDED_BY_DEFAULT =
      "/etc/nginx/((conf|http|stream-conf)\\.d/[^/]*\\.conf|sites-enabled/[^/]*)";

  private static final Pattern PASS = Pattern.compile("(proxy|fastcgi|uwsgi|scgi|grpc)_pass");
  private static final Pattern SIGN =
      Pattern.compile(
          "(?m)(?:^|[;{}\\uFEFF])\\h*+(?:(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass\\s|set\\s++\\$"
              + "|(?:http|stream|server)\\s*+\\{|(?:upstream|location|map)\\s[^;{\\n]{1,200}+\\s*+\\{)");
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:\\{(\\w++)(?::?-([^}]*+))?}|(\\w++))");
  private static final Pattern HOST =
      Pattern.compile(
          "(?:\\w++://)?+([A-Za-z0-9_.-]++)(:\\d{1,5}+)?+(?:[/:].*+|\\$(?:\\{?(?:request_uri|uri|is_args|\\d)\\b).*+)?+");
  private static final int MAX_INCLUDES = 200;
  private static final int MAX_EXPANSIONS = 200;
  private static final int MAX_ADDRESS_LENGTH = 2_000;

  /**
   * A server to which requests are passed.
   *
   * @param address a host with any port; empty if a variable without a known value gives it
   * @param group the name of the {@code upstream} block that lists it; otherwise empty
   */
  record Upstream(
      String directive, Optional<String> address, String group, Optional<SourceLine> source) {}

  private record Pass(Directive directive, Setting file, Map<String, List<String>> variables) {}

  /** Each file, by the path from which nginx reads it. */
  private final Map<String, Setting> files = new TreeMap<>();

  private final List<Pass> passes = new ArrayList<>();

  // Neither of these maps is iterated.
  private final Map<String, List<String>> groups = new HashMap<>();

  /** The environment, which a template can use, and the results of each {@code map}. */
  private final Map<String, List<String>> globals = new HashMap<>();

  private int includes;

  /** Whether a text has the directives of such a configuration. */
  static boolean isIn(String text) {
    return SIGN.matcher(text).find();
  }

  /** Whether what is copied or mounted from one path to another can be such a configuration. */
  static boolean canBe(String source, String target) {
    return target.matches("(?s).*(/etc/nginx|/nginx/conf).*")
        || FileNames.last(source).matches("(?is).*(nginx|\\.conf|\\.template).*");
  }

  /**
   * Follows the includes from the main file. If that finds nothing, a script may move the files
   * into place, and so all of them count.
   *
   * @param given a later file replaces an earlier one at the same path
   * @param environment the variables of the container
   */
  static List<Upstream> upstreams(List<Setting> given, Map<String, String> environment) {
    NginxConfiguration configuration = new NginxConfiguration(given, environment);
    Set<String> paths = configuration.files.keySet();
    boolean hasMain = paths.stream().anyMatch(each -> each.matches(MAIN_FILE));
    configuration.include(
        each -> each.matches(hasMain ? MAIN_FILE : INCLUDED_BY_DEFAULT), new HashMap<>());
    if (configuration.passes.isEmpty()) {
      configuration.include(any -> true, new HashMap<>());
    }
    return configuration.passes.stream().flatMap(configuration::resolve).distinct().toList();
  }

  private NginxConfiguration(List<Setting> given, Map<String, String> environment) {
    environment.forEach((name, value) -> globals.put(name, List.of(value)));
    for (Setting file : given) {
      files.put(file.path().isEmpty() ? "file " + files.size() : installed(file.path()), file);
    }
  }

  /** The official image writes each template to another directory, with its variables replaced. */
  private static String installed(String path) {
    return FileNames.rendered(
        path.replaceFirst(
                "^/etc/nginx/templates/(.*)\\.stream-template$", "/etc/nginx/stream-conf.d/$1")
            .replaceFirst("^/etc/nginx/templates/", "/etc/nginx/conf.d/"));
  }

  private void include(Predicate<String> isIncluded, Map<String, List<String>> variables) {
    files.forEach(
        (path, file) -> {
          if (isIncluded.test(path) && includes++ < MAX_INCLUDES) {
            read(Directive.parse(file.value()), file, variables);
          }
        });
  }

  /** A {@code set} holds in the whole of its block, and an {@code if} gives a further value. */
  private void read(List<Directive> block, Setting file, Map<String, List<String>> variables) {
    for (Directive each : block) {
      String first = each.argument(1);
      switch (each.name()) {
        case "include" -> include(FileNames.glob(FileNames.resolve(DIRECTORY, first)), variables);
        case "set" -> variables.put(nameOf(first), List.of(each.argument(2)));
        case "map" -> globals.put(nameOf(each.argument(2)), resultsOf(each));
        case "upstream" ->
            expand(first, Map.of()).forEach(name -> groups.put(name, serversOf(each)));
        case "if" -> readBranch(each, file, variables);
        default -> {
          if (PASS.matcher(each.name()).matches()) {
            passes.add(new Pass(each, file, variables));
          } else if (!each.block().isEmpty()) {
            read(each.block(), file, new HashMap<>(variables));
          }
        }
      }
    }
  }

  private void readBranch(Directive branch, Setting file, Map<String, List<String>> variables) {
    Map<String, List<String>> inner = new HashMap<>(variables);
    read(branch.block(), file, inner);
    // Each name is merged by itself, so the order does not matter.
    inner.forEach(
        (name, values) ->
            variables.merge(
                name, values, (a, b) -> Stream.concat(a.stream(), b.stream()).distinct().toList()));
  }

  private static String nameOf(String variable) {
    return variable.replaceAll("[${}]", "");
  }

  private static List<String> resultsOf(Directive map) {
    return map.block().stream()
        .filter(each -> !each.name().equals("include") && !each.argument(1).isEmpty())
        .map(each -> each.argument(1))
        .toList();
  }

  /** A backup gets no requests while the others answer. */
  private static List<String> serversOf(Directive group) {
    return group.block().stream()
        .filter(each -> each.name().equals("server"))
        .filter(
            each ->
                Collections.disjoint(
                    each.words().stream().skip(2).toList(), List.of("down", "backup")))
        .map(each -> each.argument(1))
        .toList();
  }

  /** A name is that of a group of servers, or else of a host. Sockets are in the same container. */
  private Stream<Upstream> resolve(Pass pass) {
    Optional<SourceLine> source = pass.file.source().map(each -> each.below(pass.directive.line()));
    List<Upstream> upstreams = new ArrayList<>();
    for (String target : expand(pass.directive.argument(1), pass.variables)) {
      String group = addressOf(target).filter(groups::containsKey).orElse("");
      serversBehind(target).stream()
          .filter(each -> !each.matches("(?s)(\\w+://)?(unix:|\\[::1]).*"))
          .forEach(
              each ->
                  upstreams.add(
                      new Upstream(pass.directive.name(), addressOf(each), group, source)));
    }
    return upstreams.stream();
  }

  private List<String> serversBehind(String target) {
    return addressOf(target)
        .map(groups::get)
        .map(servers -> servers.stream().flatMap(each -> expand(each, Map.of()).stream()).toList())
        .orElse(List.of(target));
  }

  private static Optional<String> addressOf(String target) {
    Matcher parts = HOST.matcher(target);
    return parts.matches()
        ? Optional.of(parts.group(1) + Objects.requireNonNullElse(parts.group(2), ""))
        : Optional.empty();
  }

  /** The text with each value of its known variables. The others stay. */
  private List<String> expand(String text, Map<String, List<String>> variables) {
    List<String> done = new ArrayList<>();
    Deque<String> open = new ArrayDeque<>(List.of(text));
    for (int i = 0; i < MAX_EXPANSIONS && !open.isEmpty(); i++) {
      String next = open.remove();
      Optional<MatchResult> known =
          VARIABLE
              .matcher(next)
              .results()
              .filter(each -> !valuesOf(each, variables).isEmpty())
              .findFirst();
      if (known.isEmpty() || next.length() > MAX_ADDRESS_LENGTH) {
        done.add(next);
      } else {
        MatchResult use = known.get();
        valuesOf(use, variables).stream()
            .limit(MAX_EXPANSIONS)
            .forEach(
                value ->
                    open.add(next.substring(0, use.start()) + value + next.substring(use.end())));
      }
    }
    return done.isEmpty() ? List.of(text) : done;
  }

  private List<String> valuesOf(MatchResult use, Map<String, List<String>> variables) {
    String name = Objects.requireNonNullElse(use.group(1), use.group(3));
    return variables.getOrDefault(
        name, globals.getOrDefault(name, Stream.ofNullable(use.group(2)).toList()));
  }
}
