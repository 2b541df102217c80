package dev.skew.serve.http;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.Tick;
import dev.skew.rehearse.shell.Outcome;
import dev.skew.rehearse.shell.Shell;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.serve.sandbox.Done;
import dev.skew.serve.sandbox.Handling;
import dev.skew.serve.sandbox.SandboxAlertmanager;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.Terminal;
import dev.skew.serve.sandbox.Wait;
import dev.skew.serve.sandbox.World;
import dev.skew.serve.training.Notice;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One request to a shell session in a sandbox. What a line changes is journaled like any command,
 * and where it has to wait, it waits for the sandbox's time.
 */
final class ShellSession {

  /** Longer than any tool waits for its answer. */
  private static final long ANSWER_NANOS = 60 * SimTime.MINUTE;

  /** After this much wall time, an interactive request returns the output so far. */
  private static final long SLICE_NANOS = 250_000_000;

  /** Any other request stops waiting for a clock that stands still for this long. */
  private static final long PATIENCE_NANOS = 30_000_000_000L;

  /** A line is interrupted before its request times out, so that its output is not lost. */
  private static final long LONGEST_REQUEST_NANOS = 270_000_000_000L;

  /** Time stands still after the end, so a loop that waits for a change would only spin. */
  private static final int MOST_WAITS_AFTER_END = 50;

  private final Sandboxes sandboxes;
  private final Skipper skipper;
  private final DrillTools tools;
  private final SqlQueue sql;
  private final Call call;
  private final String name;
  private final boolean isInteractive;
  private final long beganWallNanos = System.nanoTime();
  private Handling handling;
  private int waitsAfterEnd;

  /**
   * The reply to a request.
   *
   * @param answer the output since the previous reply
   * @param isRunning whether the command continues
   * @param notices since the previous reply
   */
  record Printed(
      ShellAnswer answer,
      String prompt,
      boolean isLeft,
      boolean isRunning,
      List<Notice> notices,
      long nowNanos,
      boolean isOver) {}

  /**
   * @param name of the session
   * @param isInteractive whether a command that waits is returned in parts
   */
  ShellSession(
      Skipper skipper, DrillTools tools, SqlQueue sql, String name, boolean isInteractive) {
    this.sandboxes = skipper.sandboxes();
    this.skipper = skipper;
    this.tools = tools;
    this.sql = sql;
    this.call = tools.call();
    this.name = name;
    this.isInteractive = isInteractive;
    this.handling = call.sandbox().handling();
  }

  CompletionStage<Printed> type(String line) {
    return tools
        .record(line)
        .thenCompose(
            current -> {
              handling = current;
              return go(
                  world -> {
                    terminal(world).reset();
                    return terminal(world).shell().type(line);
                  });
            });
  }

  /** Continues the command of an earlier interactive request. */
  CompletionStage<Printed> resume(boolean interrupts) {
    return look(world -> terminal(world).resume())
        .thenCompose(
            wait -> {
              if (wait.isEmpty()) {
                return look(world -> printed(world, ShellAnswer.NOTHING, false));
              }
              return interrupts ? go(this::interrupt) : await(wait.get());
            });
  }

  <T> CompletionStage<T> withShell(Function<Shell, T> question) {
    return look(world -> question.apply(terminal(world).shell()));
  }

  private Turn interrupt(World world) {
    return Turn.done(terminal(world).shell().cancel());
  }

  private Terminal terminal(World world) {
    Terminal terminal = world.terminal(name, handling);
    terminal.setUpOnce(
        () -> {
          tools.addTo(terminal.shell());
          terminal
              .shell()
              .shareThread(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
        });
    return terminal;
  }

  private <T> CompletionStage<T> look(Function<World, T> question) {
    return sandboxes.look(call.id(), question);
  }

  private CompletionStage<Printed> go(Function<World, Turn> next) {
    return look(next).thenCompose(this::follow);
  }

  private CompletionStage<Printed> follow(Turn turn) {
    if (turn instanceof Turn.Act act) {
      return perform(act);
    }
    if (turn instanceof Turn.Sleep sleep) {
      return look(World::nowNanos)
          .thenApply(
              now -> new Wait(now + sleep.time().toNanos(), w -> false, w -> sleep.then().get()))
          .thenCompose(wait -> await(stepped(wait, now -> wait.untilNanos())));
    }
    if (turn instanceof Turn.Tick tick) {
      return look(world -> new Tick(tick.runbook(), tick.step(), world.nowNanos()))
          .thenCompose(
              given ->
                  sandboxes.<Handling>ask(
                      call.id(), replyTo -> new SandboxProtocol.TickStep(given, replyTo)))
          .thenCompose(kept -> go(world -> tick.then().get()));
    }
    if (turn instanceof Turn.Offload offload) {
      return sql.submit(call.id(), offload.work()).thenCompose(then -> go(world -> then.get()));
    }
    if (turn instanceof Turn.Request request && SandboxAlertmanager.isChange(request)) {
      return changeSilences(request);
    }
    if (turn instanceof Turn.Request request) {
      return DrillTools.skipsAhead(request)
          ? look(world -> DrillTools.skip(request, world, handling, knownNotices(world)))
              .thenCompose(this::await)
          : tools.answer(request).thenCompose(answer -> go(world -> request.then().apply(answer)));
    }
    return look(world -> printed(world, ((Turn.Done) turn).answer(), false));
  }

  private CompletionStage<Printed> changeSilences(Turn.Request request) {
    return sandboxes
        .<Handling>ask(call.id(), replyTo -> SandboxAlertmanager.command(request, replyTo))
        .thenApply(
            current -> {
              handling = current;
              return ShellAnswer.NOTHING;
            })
        .exceptionally(failure -> ShellAnswer.failure(1, "amtool: error: " + reason(failure)))
        .thenCompose(
            answer ->
                go(
                    world -> {
                      terminal(world); // shows the new silences to the rest of the line
                      return request.then().apply(answer);
                    }));
  }

  /** An interactive client polls for notices; any other learns of them only from replies. */
  private int knownNotices(World world) {
    return isInteractive ? world.notices(handling).size() : terminal(world).sentNotices();
  }

  private Wait stepped(Wait wait, LongUnaryOperator next) {
    return Skipper.isStepped(call) ? wait.skipping(next) : wait;
  }

  private Printed printed(World world, ShellAnswer output, boolean isRunning) {
    Terminal terminal = terminal(world);
    return new Printed(
        terminal.unsent(output),
        terminal.shell().prompt(),
        terminal.shell().isLeft(),
        isRunning,
        isInteractive ? List.of() : terminal.unsent(world.notices(handling)),
        world.nowNanos(),
        world.isOver());
  }

  private CompletionStage<Printed> perform(Turn.Act act) {
    return submit(act)
        .handle(
            (done, failure) -> {
              if (failure != null) {
                return go(world -> act.then().apply(Outcome.refused(reason(failure))));
              }
              return act.isAnswered()
                  ? await(answerTo(act, done))
                  : go(world -> act.then().apply(Outcome.of(done.outcome())));
            })
        .thenCompose(Function.identity());
  }

  private CompletionStage<Done> submit(Turn.Act act) {
    try {
      if (act.isInjection()) { // what the tools of the trade do is for whoever is on call
        call.role().requireMay(act.line());
      }
    } catch (Problem problem) {
      return CompletableFuture.failedFuture(problem);
    }
    boolean isInjection = act.isInjection() && call.isTrainer();
    return sandboxes.ask(
        call.id(),
        replyTo ->
            new SandboxProtocol.Act(
                UUID.randomUUID().toString(), act.line(), isInjection, replyTo));
  }

  /** Each skip is journaled, so they double in length, from 10 ms up to a second. */
  private Wait answerTo(Turn.Act act, Done done) {
    Wait wait =
        new Wait(
            done.atNanos() + ANSWER_NANOS,
            world -> world.answerTo(done.number()).isPresent(),
            world ->
                act.then()
                    .apply(
                        world
                            .answerTo(done.number())
                            .map(answer -> Outcome.of(List.of(answer)))
                            .orElseGet(() -> Outcome.of(done.outcome()))));
    return stepped(
        wait,
        now ->
            now
                + Math.min(
                    Math.max(now - done.atNanos(), 10 * SimTime.MILLISECOND), SimTime.SECOND));
  }

  static String reason(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return String.valueOf(cause.getMessage());
  }

  /** The next turn, a reply with the output so far, or neither. */
  private record Polled(@Nullable Turn turn, @Nullable Printed partial, long nowNanos) {}

  private CompletionStage<Printed> await(Wait wait) {
    return await(wait, System.nanoTime());
  }

  private CompletionStage<Printed> await(Wait wait, long sinceWallNanos) {
    return look(world -> poll(world, wait, sinceWallNanos))
        .thenCompose(
            polled -> {
              if (polled.turn() != null) {
                return follow(polled.turn());
              }
              if (polled.partial() != null) {
                return CompletableFuture.completedFuture(polled.partial());
              }
              Wait next = wait.at(polled.nowNanos());
              if (next.skippingToNanos() > wait.skippingToNanos()) {
                return skipper
                    .begin(call, next.skippingToNanos())
                    .thenCompose(begun -> await(next));
              }
              return skipper.whileAdvancing(
                  call,
                  polled.nowNanos(),
                  wait.skip() != null,
                  moved -> moved ? await(wait) : await(wait, sinceWallNanos));
            });
  }

  private Polled poll(World world, Wait wait, long sinceWallNanos) {
    long wallNanos = System.nanoTime();
    if ((world.isOver() && ++waitsAfterEnd > MOST_WAITS_AFTER_END)
        || wallNanos - beganWallNanos > LONGEST_REQUEST_NANOS) {
      return new Polled(interrupt(world), null, world.nowNanos());
    }
    if (isInteractive && wallNanos - beganWallNanos > SLICE_NANOS) {
      terminal(world).suspend(wait);
      return new Polled(
          null, printed(world, terminal(world).shell().output(), true), world.nowNanos());
    }
    boolean continues = wait.isOver(world) || wallNanos - sinceWallNanos > PATIENCE_NANOS;
    return new Polled(continues ? wait.then().apply(world) : null, null, world.nowNanos());
  }
}
