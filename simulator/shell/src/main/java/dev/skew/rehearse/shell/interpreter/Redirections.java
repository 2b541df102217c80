package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.rehearse.shell.syntax.Redirect;
import dev.skew.rehearse.shell.syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens the redirections of one command, runs it, and closes them. */
final class Redirections {

  private static final Map<String, Integer> DEVICES =
      Map.of("/dev/stdin", 0, "/dev/stdout", 1, "/dev/stderr", 2);

  private static final Pattern TCP = Pattern.compile("/dev/tcp/(\\w[\\w.-]*)/(\\d+)");

  private final Context context;
  private final List<Supplier<Task<Integer>>> closings = new ArrayList<>();
  private Streams streams;

  private Redirections(Context context) {
    this.context = context;
    this.streams = context.streams();
  }

  /** Runs a body with redirections, and reports its failure on the redirected standard error. */
  static Task<Integer> around(
      Context context, List<Redirect> redirects, Function<Context, Task<Integer>> body) {
    Redirections open = new Redirections(context);
    return Task.attempt(
        () ->
            Task.each(redirects, open::open)
                .then(opened -> body.apply(context.with(open.streams)))
                .then(open::close),
        jump ->
            Task.attempt(
                () ->
                    context
                        .with(open.streams)
                        .printError(jump.only(Jump.Kind.FAILURE).number, jump.errorText),
                other -> open.close(0).map(closed -> other.only(Jump.Kind.FAILURE).number)));
  }

  private Task<Integer> close(int status) {
    List<Supplier<Task<Integer>>> due = List.copyOf(closings);
    closings.clear();
    return Task.each(due, Supplier::get)
        .map(statuses -> statuses.stream().allMatch(each -> each == 0) ? status : 1);
  }

  private Task<Integer> open(Redirect redirect) {
    Word target = redirect.target().get();
    Expander expander = new Expander(context);
    if (redirect.kind() == Redirect.Kind.HERE_DOCUMENT
        || redirect.kind() == Redirect.Kind.HERE_STRING) {
      String end = redirect.kind() == Redirect.Kind.HERE_STRING ? "\n" : "";
      return expander
          .text(target)
          .then(text -> setStreams(streams.with(redirect.descriptor(), Input.of(text + end))));
    }
    return expander
        .fields(List.of(target))
        .then(
            paths -> {
              if (paths.size() != 1) {
                throw Jump.failure(1, "bash: " + target.source() + ": ambiguous redirect");
              }
              return open(redirect, paths.get(0));
            });
  }

  private Task<Integer> open(Redirect redirect, String path) {
    int descriptor = redirect.descriptor();
    if (redirect.kind() == Redirect.Kind.DUPLICATE || DEVICES.containsKey(path)) {
      return duplicate(
          descriptor, DEVICES.containsKey(path) ? String.valueOf(DEVICES.get(path)) : path);
    }
    if (path.startsWith("/dev/tcp/") || path.startsWith("/dev/udp/")) {
      return connect(descriptor, path);
    }
    if (redirect.kind() == Redirect.Kind.READ) {
      try {
        return setStreams(
            streams.with(descriptor, Input.of(context.files().read(context.call(), path))));
      } catch (FileException e) {
        throw Jump.failure(1, "bash: " + path + ": " + e.getMessage());
      }
    }
    return path.equals(VirtualFiles.NULL)
        ? setStreams(streams.with(descriptor, Sink.NULL))
        : create(descriptor, path, redirect.kind() == Redirect.Kind.APPEND);
  }

  /** Opens a connection as a port check does. No data can be sent or received. */
  private Task<Integer> connect(int descriptor, String path) {
    Matcher address = TCP.matcher(path);
    if (!address.matches()) {
      throw Jump.failure(1, "skew: " + path + " is not supported; use /dev/tcp/NODE/PORT");
    }
    Sink.Buffer result = new Sink.Buffer();
    Context probe = context.with(streams.with(2, result));
    return probe
        .evaluate("command nc -zv " + address.group(1) + " " + address.group(2))
        .then(
            status -> {
              if (status != 0) {
                String reason =
                    result.text().contains("timed out")
                        ? "Connection timed out"
                        : result.text().strip().replaceFirst(".*: ", "");
                throw Jump.failure(1, "bash: " + path + ": " + reason);
              }
              String warning = "skew: sending data to " + path + " is not supported; use curl\n";
              Sink unsent =
                  text -> {
                    if (!text.isBlank()) {
                      context.job().print(/* isError= */ true, warning);
                    }
                    return Task.OK;
                  };
              return setStreams(streams.with(descriptor, unsent).with(descriptor, Input.of("")));
            });
  }

  private Task<Integer> duplicate(int descriptor, String other) {
    if (other.equals("-")) {
      return setStreams(streams.with(descriptor, Sink.NULL).with(descriptor, Input.of("")));
    }
    int source = other.matches("\\d") ? Integer.parseInt(other) : -1;
    Sink sink = streams.outputs().get(source);
    Input input = streams.inputs().get(source);
    if (sink != null) {
      return setStreams(streams.with(descriptor, sink));
    }
    if (input == null) {
      throw Jump.failure(1, "bash: " + other + ": Bad file descriptor");
    }
    return setStreams(streams.with(descriptor, input));
  }

  private Task<Integer> create(int descriptor, String path, boolean isAppend) {
    Call call = context.call();
    if (context.job().session.isSimulated(call, path)) {
      // A change to simulated state is one action, so its source gets the whole text at once.
      Sink.Buffer buffer = new Sink.Buffer();
      closings.add(() -> write(call, path, buffer.text(), isAppend));
      return setStreams(streams.with(descriptor, buffer));
    }
    Sink file = text -> write(call, path, text, /* isAppend= */ true);
    return write(call, path, "", isAppend)
        .then(
            status -> {
              if (status != 0) {
                throw Jump.failure(status, "");
              }
              return setStreams(streams.with(descriptor, file));
            });
  }

  private Task<Integer> write(Call call, String path, String text, boolean isAppend) {
    try {
      context.job().spend(1);
      return context.drive(context.files().write(call, path, text, isAppend));
    } catch (FileException e) {
      throw Jump.failure(1, "bash: " + path + ": " + e.getMessage());
    }
  }

  private Task<Integer> setStreams(Streams changed) {
    streams = changed;
    return Task.OK;
  }
}
