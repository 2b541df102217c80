package dev.skew.system.host.tools;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;

/** {@code journalctl} and {@code dmesg}. */
record Journalctl(Node node, Arguments args) {

  private static final List<String> PRIORITIES =
      List.of("emerg", "alert", "crit", "err", "warning", "notice", "info", "debug");
  private static final int FOLLOW_SECONDS = 60;

  private static final Options OPTIONS =
      Options.gnu("journalctl")
          .flags("-k --dmesg", "-r --reverse", "-f --follow", "-e --pager-end", "-x --catalog")
          .flags("-q --quiet", "-l --full", "-a --all", "--no-pager", "--utc", "--no-hostname")
          .flags("--disk-usage", "-1")
          .values("-u --unit", "-t --identifier", "-p --priority", "-S --since", "-U --until")
          .values("-o --output", "-g --grep", "--vacuum-size", "--vacuum-time")
          .optionalValues("-n --lines", "-b --boot")
          .unsupported("--list-boots --cursor --after-cursor --user --rotate", "-2 -3");

  static final ToolSpec SPEC =
      Node.tool(
          "journalctl",
          "read a node's system journal",
          "[-u UNIT] [-k] [-b [-1]] [-n LINES] [-p PRIORITY] [-g PATTERN] [-r] [-f]\n[--since '5 min ago'] [--until TIME] [-o short|short-iso|short-precise|cat|json]",
          OPTIONS,
          (node, args) -> new Journalctl(node, args).run());

  static final ToolSpec DMESG =
      Node.tool(
          "dmesg",
          "read a node's kernel messages",
          "[-T] [-l err,warn]",
          Options.gnu("dmesg")
              .flags("-T --ctime -H --human", "-t --notime", "-k --kernel", "-P --nopager")
              .values("-l --level")
              .unsupported("-w --follow -c -C --clear -x --since"),
          (node, args) -> new Journalctl(node, args).dmesg());

  private Turn run() throws OptionException {
    if (args.has("--disk-usage")) {
      long bytes =
          entries(entry -> true).stream().mapToLong(entry -> entry.line().length() + 1).sum();
      return Turn.print(
          "Archived and active journals take up "
              + Columns.humanSize(bytes)
              + " in the file system.");
    }
    if (args.has("--vacuum-size") || args.has("--vacuum-time")) {
      return Turn.fail(0, "Vacuuming done, freed 0B of archived journals from /var/log/journal.");
    }
    if (isEarlierBoot() && node.os().server().poweredNanos() <= 0) {
      return Turn.fail(
          1, "Data from the specified boot (-1) is not available: No such boot ID in journal");
    }
    return list();
  }

  /** Boots are not numbered, so the previous boot includes all earlier ones. */
  private boolean isEarlierBoot() {
    return args.has("-1") || args.value("-b", "").equals("-1");
  }

  private Turn list() throws OptionException {
    long count = count();
    Predicate<JournalEntry> filter = filter();
    Function<JournalEntry, String> format = format();
    List<JournalEntry> all = entries(filter);
    List<JournalEntry> shown =
        new ArrayList<>(all.subList((int) Math.max(0, all.size() - count), all.size()));
    if (args.has("-r")) {
      Collections.reverse(shown);
    }
    String out = Text.lines(shown.stream().map(format));
    if (args.has("-f")) {
      return new Turn.Output(ShellAnswer.of(out), () -> follow(filter, format, FOLLOW_SECONDS));
    }
    ShellAnswer answer =
        new ShellAnswer(
            shown.isEmpty() && !args.has("-q") && args.value("-o", "short").startsWith("short")
                ? "-- No entries --\n"
                : out,
            "",
            all.isEmpty() && args.has("-g") ? 1 : 0);
    long dropped = node.hosts().premises().droppedLogLines(node.id().name());
    return Turn.done(
        dropped > 0 && all.size() < count
            ? answer.withHints("journalctl: " + dropped + " older entries are no longer retained\n")
            : answer);
  }

  /** The values of -n and -b are optional, so they can arrive as operands. */
  private long count() throws OptionException {
    List<String> operands = new ArrayList<>(args.operands());
    operands.removeIf(each -> each.contains("="));
    String lines = args.value("-n", defaultLines());
    if (args.has("-b")) {
      operands.remove("0");
    }
    if (lines.isEmpty()) {
      lines = operands.isEmpty() ? "10" : operands.remove(0);
    }
    if (!operands.isEmpty() || !args.value("-b", "").matches("0?|-1")) {
      throw args.error("only FIELD=VALUE and the boots 0 and -1 are supported as arguments");
    }
    return lines.equals("all") ? Long.MAX_VALUE : (long) Text.number(args, lines, 0, 1e9);
  }

  private String defaultLines() {
    if (args.has("-f")) {
      return "10";
    }
    return args.has("-e") ? "1000" : "all";
  }

  private Turn follow(
      Predicate<JournalEntry> filter, Function<JournalEntry, String> format, int seconds) {
    if (seconds == 0) {
      return Turn.fail(0, "journalctl: stopped following after " + FOLLOW_SECONDS + " s");
    }
    long seenNanos = node.hosts().premises().dateNanos(null);
    Predicate<JournalEntry> isNew = filter.and(entry -> entry.source().ingestedNanos() > seenNanos);
    return new Turn.Sleep(
        Duration.ofSeconds(1),
        () ->
            new Turn.Output(
                ShellAnswer.of(Text.lines(entries(isNew).stream().map(format))),
                () -> follow(filter, format, seconds - 1)));
  }

  private List<JournalEntry> entries(Predicate<JournalEntry> filter) {
    return JournalEntry.list(node.hosts(), node.id()).stream().filter(filter).toList();
  }

  private Predicate<JournalEntry> filter() throws OptionException {
    List<String> units =
        args.values("-u").stream()
            .map(
                name ->
                    Unit.named(node, name)
                        .map(Unit::name)
                        .orElse(name.replaceFirst("\\.service$", "")))
            .toList();
    List<String> programs = args.has("-k") ? List.of(JournalEntry.KERNEL) : args.values("-t");
    String[] range = args.value("-p", "debug").split("\\.\\.", 2);
    int one = range.length == 1 ? 0 : priority(range[0]);
    int other = priority(range[range.length - 1]);
    long since = time("-S", Long.MIN_VALUE);
    long until = time("-U", Long.MAX_VALUE);
    long boot = args.has("-b") || args.has("-k") ? bootNanos() : Long.MIN_VALUE;
    Predicate<JournalEntry> fields = fields();
    String pattern = args.value("-g", "");
    Predicate<String> grep =
        Text.pattern(
            args, (pattern.equals(pattern.toLowerCase(Locale.ROOT)) ? "(?i)" : "") + pattern);
    return entry ->
        (units.isEmpty() || units.stream().anyMatch(unit -> Text.matchesGlob(unit, entry.unit())))
            && (programs.isEmpty() || programs.contains(entry.identifier()))
            && entry.priority() >= Math.min(one, other)
            && entry.priority() <= Math.max(one, other)
            && entry.writtenNanos() >= since
            && entry.writtenNanos() <= until
            && (entry.source().ingestedNanos() < boot) == isEarlierBoot()
            && fields.test(entry)
            && grep.test(entry.message());
  }

  /** Matches of one field are alternatives; those of different fields must all hold. */
  private Predicate<JournalEntry> fields() throws OptionException {
    Predicate<JournalEntry> all = entry -> true;
    for (String match : args.operands().stream().filter(each -> each.contains("=")).toList()) {
      String name = match.substring(0, match.indexOf('='));
      Function<JournalEntry, String> value =
          switch (name) {
            case "_SYSTEMD_UNIT" ->
                entry -> entry.pid() == 1 ? "init.scope" : entry.unit() + ".service";
            case "SYSLOG_IDENTIFIER", "_COMM" -> JournalEntry::identifier;
            case "_PID" -> entry -> Integer.toString(entry.pid());
            case "PRIORITY" -> entry -> Integer.toString(entry.priority());
            default ->
                throw args.error(
                    "only the fields _SYSTEMD_UNIT, SYSLOG_IDENTIFIER, _COMM, _PID and PRIORITY are supported");
          };
      all = all.and(entry -> args.operands().contains(name + "=" + value.apply(entry)));
    }
    return all;
  }

  /** The true date of the last boot, a second early to allow for clock drift. */
  private long bootNanos() {
    return node.hosts().premises().dateNanos(null) - node.uptimeNanos() - SimTime.SECOND;
  }

  private int priority(String name) throws OptionException {
    int priority =
        name.matches("[0-7]")
            ? Integer.parseInt(name)
            : PRIORITIES.indexOf(name.equals("warn") ? "warning" : name);
    if (priority < 0) {
      throw args.error(
          "unknown log level " + name + "; expected one of " + String.join(", ", PRIORITIES));
    }
    return priority;
  }

  private long time(String option, long fallback) throws OptionException {
    String text = args.value(option, "");
    long now = node.dateNanos();
    return text.isEmpty()
        ? fallback
        : Dates.parse(text.matches("today|yesterday") ? "00:00 " + text : text, now)
            .orElseThrow(() -> args.error("Failed to parse timestamp: " + text));
  }

  private Function<JournalEntry, String> format() throws OptionException {
    return switch (args.value("-o", "short")) {
      case "short" -> entry -> line(entry, "%b %d %T");
      case "short-iso" -> entry -> line(entry, "%FT%T%z");
      case "short-precise" -> entry -> line(entry, "%b %d %T.%6N");
      case "short-unix" -> entry -> line(entry, "%s.%6N");
      case "cat" -> JournalEntry::message;
      case "json" -> entry -> json(entry).toString();
      case "json-pretty" -> entry -> json(entry).toPrettyString();
      default ->
          throw args.error(
              "only the formats short, short-iso, short-precise, short-unix, cat, json and json-pretty are supported");
    };
  }

  private String line(JournalEntry entry, String timeFormat) {
    String line = entry.line(Dates.format(entry.writtenNanos(), timeFormat));
    return args.has("--no-hostname") ? line.replaceFirst(" " + node.id() + " ", " ") : line;
  }

  private static ObjectNode json(JournalEntry entry) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("__REALTIME_TIMESTAMP", Long.toString(entry.writtenNanos() / 1000))
            .put("_HOSTNAME", entry.source().node())
            .put("PRIORITY", Integer.toString(entry.priority()))
            .put("SYSLOG_IDENTIFIER", entry.identifier());
    if (!entry.unit().isEmpty()) {
      json.put(entry.pid() == 1 ? "UNIT" : "_SYSTEMD_UNIT", entry.unit() + ".service");
    }
    return json.put("MESSAGE", entry.message());
  }

  private Turn dmesg() throws OptionException {
    List<Integer> levels = new ArrayList<>();
    for (String level : args.value("-l", "err,warn,info").split(",", -1)) {
      levels.add(priority(level));
    }
    long boot = bootNanos();
    StringBuilder out = new StringBuilder();
    for (JournalEntry entry : entries(each -> each.identifier().equals(JournalEntry.KERNEL))) {
      long sinceBoot = entry.source().ingestedNanos() - boot;
      if (sinceBoot >= 0 && levels.contains(entry.priority())) {
        String time =
            args.has("-T")
                ? Dates.format(entry.writtenNanos(), "%c")
                : Text.format("%12.6f", Math.max(0, (double) sinceBoot / 1e9 - 1));
        out.append((args.has("-t") ? "" : "[" + time + "] ") + entry.message() + "\n");
      }
    }
    return Turn.print(out.toString());
  }
}
