package dev.skew.system.etcd.etcdctl;

import static dev.skew.system.etcd.etcdctl.CommandError.require;
import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.Change;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.KeyRange;
import dev.skew.system.etcd.server.KeyValue;
import dev.skew.system.etcd.server.KvStore;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code etcdctl get} and {@code watch}. */
record EtcdKeys(EtcdClient client) {

  private static final Duration WATCH_INTERVAL = Duration.ofMillis(250);

  /** A script has no Ctrl-C. */
  private static final int WATCH_SECONDS = 30;

  private static final String NOT_RETAINED =
      "revisions before the latest 1024 changes; use a later one";

  private static final Map<String, Comparator<Map.Entry<String, KeyValue>>> ORDERS =
      Map.of(
          "KEY", Map.Entry.comparingByKey(),
          "VALUE", Comparator.comparing(each -> each.getValue().value()),
          "VERSION", Comparator.comparing(each -> each.getValue().version()),
          "CREATE", Comparator.comparing(each -> each.getValue().createRevision()),
          "MODIFY", Comparator.comparing(each -> each.getValue().modRevision()));

  /** A serializable read is answered by the member itself, a linearizable one by its leader. */
  Turn get() {
    KeyRange range = range("get");
    Comparator<Map.Entry<String, KeyValue>> order = order();
    String consistency = client.args().value("--consistency", "l");
    if (!List.of("l", "s").contains(consistency)) {
      throw new CommandError(
          CommandError.BAD_FEATURE, "unknown consistency flag " + Fields.quoted(consistency));
    }
    client.rejectTable();
    if (client.args().has("--count-only")) {
      if (client.minor() < 5) {
        throw new CommandError(1, "unknown flag: --count-only");
      }
      require(
          client.format() == EtcdctlText.Format.FIELDS,
          "--count-only is only for `--write-out=fields`");
    }
    if (consistency.equals("s")) {
      return client.await(
          () ->
              client.responsiveMembers().stream()
                  .findFirst()
                  .map(member -> read(member, member.store(), range, order)));
    }
    return client.withMember(
        member ->
            client.await(
                () ->
                    client
                        .leaderOf(member)
                        .map(leader -> read(member, leader.store(), range, order))));
  }

  private Turn read(
      EtcdServer member,
      KvStore store,
      KeyRange range,
      Comparator<Map.Entry<String, KeyValue>> order) {
    long limit = client.number("--limit");
    long revision = client.number("--rev");
    String error = revisionError(store, revision);
    if (!error.isEmpty()) {
      return client.rejectedBy(member, error);
    }
    List<Map.Entry<String, KeyValue>> all =
        keysAt(store, revision).entrySet().stream()
            .filter(each -> range.contains(each.getKey()))
            .sorted(order)
            .toList();
    boolean isCount = client.args().has("--count-only");
    long maxKeys = limit == 0 ? all.size() : limit;
    List<Map.Entry<String, KeyValue>> found = all.stream().limit(isCount ? 0 : maxKeys).toList();
    boolean hasMore = !isCount && found.size() < all.size();
    MemberStatus status = client.status(member);
    KeyPrinter printer =
        new KeyPrinter(
            client.args().has("--hex"),
            client.args().has("--keys-only"),
            client.args().has("--print-value-only"));
    Json json = Json.header(status, store.revision());
    return client.print(
        printer.lines(found),
        all.isEmpty()
            ? json
            : json.add("kvs", printer.json(found))
                .optional("more", hasMore)
                .add("count", all.size()),
        printer
            .fields(Fields.header(status, store.revision()), "", found)
            .add("More", hasMore)
            .add("Count", all.size()));
  }

  /**
   * The error for a revision that cannot be read, or an empty string; 0 means the current revision.
   */
  static String revisionError(KvStore store, long revision) {
    if (revision > store.revision()) {
      return KvStore.FUTURE_REVISION;
    }
    return revision > 0 && revision < store.compactedRevision() ? KvStore.COMPACTED : "";
  }

  static Map<String, KeyValue> keysAt(KvStore store, long revision) {
    return revision == 0
        ? store.keys()
        : store.keysAt(revision).orElseThrow(() -> CommandError.unsupported(NOT_RETAINED));
  }

  Turn watch() {
    if (client.format() != EtcdctlText.Format.SIMPLE) {
      throw CommandError.unsupported("watch with another format than -w simple");
    }
    if (!client.args().afterDashes().isEmpty()) {
      throw CommandError.unsupported("running a command for each event");
    }
    require(!client.operands().isEmpty(), "bad number of arguments");
    KeyRange range = range("watch");
    long revision = client.number("--rev");
    return client.withMember(
        member -> {
          if (revision > 0 && revision < member.store().compactedRevision()) {
            return Turn.fail(
                CommandError.INTERRUPTED,
                "watch was canceled ("
                    + KvStore.COMPACTED
                    + ")\nError: watch is canceled by the server");
          }
          return follow(
              member, range, revision > 0 ? revision : member.revision() + 1, Duration.ZERO);
        });
  }

  /** Moves to another endpoint if its member exits, as the client library does. */
  private Turn follow(EtcdServer member, KeyRange range, long first, Duration waited) {
    Optional<List<Change>> changes = member.store().changesFrom(first);
    if (changes.isEmpty()) {
      return CommandError.unsupported(NOT_RETAINED).turn();
    }
    String events =
        changes.get().stream()
            .filter(each -> range.contains(each.key()))
            .map(this::event)
            .collect(joining());
    long next = Math.max(first, member.revision() + 1);
    if (waited.toSeconds() >= WATCH_SECONDS) {
      return Turn.done(
          ShellAnswer.of(events)
              .then(ShellAnswer.failure(0, "skew: watch ends after " + WATCH_SECONDS + "s")));
    }
    Supplier<Turn> poll =
        () -> {
          List<EtcdServer> responsive = client.responsiveMembers();
          EtcdServer current =
              responsive.isEmpty() || responsive.contains(member) ? member : responsive.get(0);
          return follow(current, range, next, waited.plus(WATCH_INTERVAL));
        };
    return new Turn.Output(ShellAnswer.of(events), () -> new Turn.Sleep(WATCH_INTERVAL, poll));
  }

  private String event(Change change) {
    KeyPrinter printer = new KeyPrinter(client.args().has("--hex"), false, false);
    KeyValue before = client.args().has("--prev-kv") ? change.before() : null;
    KeyValue after = change.after();
    return (after == null ? "DELETE\n" : "PUT\n")
        + (before == null ? "" : printer.lines(change.key(), before.value()))
        + printer.lines(change.key(), after == null ? "" : after.value());
  }

  /** The keys that the operands name. */
  KeyRange range(String command) {
    String key = client.operand(0);
    int count = client.operands().size();
    boolean isPrefix = client.args().has("--prefix");
    boolean isFrom = !command.equals("watch") && client.args().has("--from-key");
    require(
        count > 0,
        command + " command needs one argument as key and an optional argument as range_end");
    require(
        !(isPrefix && isFrom),
        "`--prefix` and `--from-key` cannot be set at the same time, choose one");
    require(
        count == 1 || !(isPrefix || isFrom),
        "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
    if (isPrefix || isFrom) {
      return isPrefix ? KeyRange.withPrefix(key) : new KeyRange(key, KeyRange.OPEN);
    }
    if (key.isEmpty()) {
      throw new CommandError(1, "etcdserver: key is not provided");
    }
    return new KeyRange(key, client.operand(1));
  }

  private Comparator<Map.Entry<String, KeyValue>> order() {
    String target = client.args().value("--sort-by", "KEY");
    Comparator<Map.Entry<String, KeyValue>> order = ORDERS.get(target.toUpperCase(Locale.ROOT));
    if (order == null) {
      throw new CommandError(CommandError.BAD_FEATURE, "bad sort target " + target);
    }
    String direction = client.args().value("--order", "ASCEND");
    return switch (direction.toUpperCase(Locale.ROOT)) {
      case "ASCEND" -> order;
      case "DESCEND" -> order.reversed();
      default -> throw new CommandError(CommandError.BAD_FEATURE, "bad sort order " + direction);
    };
  }
}
