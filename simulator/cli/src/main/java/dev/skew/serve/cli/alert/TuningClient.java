package dev.skew.serve.cli.alert;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Interruption;
import dev.skew.serve.cli.server.RemoteSandbox;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Submits a tuning to a server and follows it to its end, also across restarts of that server. */
final class TuningClient {
  private static final String TUNINGS = "/api/tunings";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration MAX_OUTAGE = Duration.ofMinutes(5);

  /** A job that brings its server down must not do so forever. */
  private static final int MAX_SUBMISSIONS = 2;

  private final RemoteSandbox server;
  private final Interruption interruption;
  private final LongSupplier wallNanos;
  private final Console console;
  private final TuneProgress progress;
  private final Set<String> knownNotes = new HashSet<>(); // never iterated
  private int submissions;
  private boolean showsProgress;

  TuningClient(
      RemoteSandbox server, Interruption interruption, LongSupplier wallNanos, Console console) {
    this.server = server;
    this.interruption = interruption;
    this.wallNanos = wallNanos;
    this.console = console;
    this.progress = new TuneProgress(console, wallNanos);
  }

  /**
   * Returns the status with the report; empty if Ctrl-C has left none.
   *
   * @param isMap whether Ctrl-C asks for a partial report, instead of canceling the job
   */
  Optional<TuningStatus> run(String body, boolean isMap) {
    String job = submit(body);
    while (true) {
      HttpResponse<String> response = poll(job, isMap);
      boolean isLost = response.statusCode() == HttpURLConnection.HTTP_GONE;
      if (isLost && submissions < MAX_SUBMISSIONS) {
        note("the job's server has stopped and the job cannot resume, so it is submitted again");
        job = submit(body);
        continue;
      }
      TuningStatus status = TuningStatus.parse(server.body(response));
      status.notes().stream().filter(knownNotes::add).forEach(this::note);
      if (status.over()) {
        return result(status);
      }
      show(status);
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Returns the path of the job. The notes on its files have been printed when they were read. */
  private String submit(String body) {
    TuningStatus started = TuningStatus.parse(server.postText(TUNINGS, body));
    submissions++;
    showsProgress = false;
    knownNotes.addAll(started.notes());
    note("tuning %s runs on %s".formatted(started.id(), server.server()));
    return TUNINGS + "/" + RemoteSandbox.segment(started.id());
  }

  private HttpResponse<String> poll(String job, boolean isMap) {
    long startNanos = wallNanos.getAsLong();
    Optional<HttpResponse<String>> response = attempt(job, isMap);
    if (response.isEmpty()) {
      note(
          "the job is unavailable; retrying for up to %d minutes"
              .formatted(MAX_OUTAGE.toMinutes()));
    }
    while (response.isEmpty()) {
      if (wallNanos.getAsLong() - startNanos > MAX_OUTAGE.toNanos()) {
        throw new BadInputException(
            "%s is still unavailable; once it is back, read %s or run the command again"
                .formatted(server.server(), job));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      response = attempt(job, isMap);
    }
    return response.get();
  }

  /** Repeats the request to stop, because a job that resumes does not know of it. */
  private Optional<HttpResponse<String>> attempt(String job, boolean isMap) {
    if (!interruption.isRequested()) {
      return server.attempt("GET", job);
    }
    return isMap ? server.attempt("POST", job + "/stop") : server.attempt("DELETE", job);
  }

  private void show(TuningStatus status) {
    if (!showsProgress) {
      progress.start(status.runs());
      showsProgress = true;
    }
    progress.onStages(status.preview().stream().map(ControlCharacters::toSpaces).toList());
    progress.onStatus(
        status.runsDone(),
        status.runs(),
        status.gaps().stream().map(gap -> ControlCharacters.toSpaces(gap.text())).toList());
  }

  private Optional<TuningStatus> result(TuningStatus status) {
    console.clearLive();
    if (status.problem() == null) {
      return Optional.of(status);
    }
    if (interruption.isRequested()) {
      return Optional.empty();
    }
    throw new BadInputException(
        "tuning %s has no report: %s".formatted(status.id(), status.problem()));
  }

  private void note(String message) {
    console.clearLive();
    console.note(ControlCharacters.toSpaces(message));
  }
}
