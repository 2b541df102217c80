package dev.skew.rehearse.shell.session;

import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import dev.skew.rehearse.shell.Alertmanager;
import dev.skew.rehearse.shell.Turn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Keeps the silences of a run that has no server. They affect only notifications. */
final class LocalAlertmanager implements Alertmanager {

  private static final int MAX_SILENCES = 1_000;

  private final Routing routing;
  private final List<Entry> entries = new ArrayList<>();

  LocalAlertmanager(Routing routing) {
    this.routing = routing;
  }

  @Override
  public Routing routing() {
    return routing;
  }

  @Override
  public List<Entry> silences() {
    return List.copyOf(entries);
  }

  /** The silences in the pager's format. */
  List<Silence> pagerSilences() {
    return entries.stream().map(Entry::silence).toList();
  }

  @Override
  public Turn add(Silence silence, String author, String comment) {
    if (entries.size() == MAX_SILENCES) {
      return Turn.fail(1, "amtool: error: exceeded maximum number of silences: " + MAX_SILENCES);
    }
    String name = entries.size() + "@" + silence.fromMillis();
    String id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    entries.add(new Entry(id, silence, author, comment));
    return Turn.print(id);
  }

  @Override
  public Turn expire(String id, long nowMillis) {
    entries.replaceAll(each -> each.id().equals(id) ? ended(each, nowMillis) : each);
    return Turn.print("");
  }

  private static Entry ended(Entry entry, long nowMillis) {
    Silence silence = entry.silence();
    return new Entry(
        entry.id(),
        new Silence(silence.matchers(), Math.min(silence.fromMillis(), nowMillis), nowMillis),
        entry.author(),
        entry.comment());
  }
}
