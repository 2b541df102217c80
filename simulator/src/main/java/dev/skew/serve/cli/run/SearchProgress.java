package dev.skew.serve.cli.run;

import dev.skew.rehearse.search.SearchResult;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Threads;
import dev.skew.serve.result.Words;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How far a search has come, how fast it goes and how long it will take. Whoever ends it before its
 * time is told what was found so far.
 */
final class SearchProgress implements AutoCloseable {

  private static final double NANOS_PER_SECOND = 1e9;

  /** A log gets a line so often. */
  private static final long LOGGED_NANOS = 60_000_000_000L;

  private final Console console;
  private final int asked;
  private final LongSupplier wallNanos;
  private final long beganNanos;
  private final Consumer<SearchResult> results;
  private final Thread interrupted = new Thread(this::writeWhatIsKnown, "interrupted");
  private @Nullable SearchResult known;
  private boolean isWritten;
  private long loggedNanos;

  /**
   * Begins.
   *
   * @param asked how many runs there will be
   * @param results writes what was found
   */
  SearchProgress(
      Console console, int asked, LongSupplier wallNanos, Consumer<SearchResult> results) {
    this.console = console;
    this.asked = asked;
    this.wallNanos = wallNanos;
    this.beganNanos = wallNanos.getAsLong();
    this.loggedNanos = beganNanos;
    this.results = results;
    Runtime.getRuntime().addShutdownHook(interrupted);
  }

  /** Takes what is known now, and wants more of it. */
  synchronized boolean show(SearchResult soFar) {
    known = soFar;
    long nowNanos = wallNanos.getAsLong();
    if (isWritten) {
      return false;
    }
    if (console.isLive()) {
      console.live(text(soFar));
    } else if (nowNanos - loggedNanos >= LOGGED_NANOS) {
      loggedNanos = nowNanos;
      console.err().println(text(soFar));
    }
    return true;
  }

  String text(SearchResult soFar) {
    double seconds = (wallNanos.getAsLong() - beganNanos) / NANOS_PER_SECOND;
    double rate = soFar.runs() / Math.max(seconds, 1e-9);
    String pace =
        soFar.runs() == 0
            ? ""
            : String.format(
                Locale.ROOT,
                ", %.1f runs/s, %s left",
                rate,
                Words.waiting((asked - soFar.runs()) / rate));
    return String.format(
        Locale.ROOT,
        "%,d of %,d runs, %s%s",
        soFar.runs(),
        asked,
        Words.count(soFar.findings().size(), "finding"),
        pace);
  }

  /** Writes the whole result, unless an interrupt came before it. */
  synchronized void end(SearchResult result) {
    known = result;
    writeWhatIsKnown();
  }

  private synchronized void writeWhatIsKnown() {
    if (known != null && !isWritten) {
      isWritten = true;
      console.clearLive();
      results.accept(known);
    }
  }

  @Override
  public void close() {
    console.clearLive();
    Threads.removeShutdownHook(interrupted);
  }
}
