package dev.skew.rehearse.shell;

import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import java.util.List;
import java.util.Map;

/** The routing and silences of a run, owned by the shell's driver. */
public interface Alertmanager {

  /** A silence with its author and reason. */
  record Entry(
      String id, Silence silence, String author, String comment, Map<String, String> annotations) {
    public Entry(String id, Silence silence, String author, String comment) {
      this(id, silence, author, comment, Map.of());
    }
  }

  Routing routing();

  /** All silences in the order of their creation, including expired ones. */
  List<Entry> silences();

  /** Stores a silence and prints its ID. */
  default Turn add(Silence silence, String author, String comment) {
    return readOnly();
  }

  /** Ends a silence that exists and has not expired. */
  default Turn expire(String id, long nowMillis) {
    return readOnly();
  }

  /** An instance whose silences are managed elsewhere. */
  static Alertmanager readOnly(Routing routing, List<Entry> silences) {
    return new Alertmanager() {
      @Override
      public Routing routing() {
        return routing;
      }

      @Override
      public List<Entry> silences() {
        return silences;
      }
    };
  }

  private static Turn readOnly() {
    return Turn.fail(
        1, "amtool: error: changing silences is not supported in this shell; use the web UI");
  }
}
