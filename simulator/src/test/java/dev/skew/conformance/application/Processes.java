package dev.skew.conformance.application;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.skew.testkit.FreePorts;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** The processes of one lab. Each has a name, a port, a directory and a log. */
final class Processes {

  private static final int STOP_SECONDS = 35;

  private final Stack stack;
  private final Path work;
  private final Path logs;
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final Map<String, Process> running = new ConcurrentHashMap<>();

  /** Linux kills the processes when this thread ends, even if the JVM itself is killed. */
  private final ExecutorService parent = Executors.newSingleThreadExecutor();

  Processes(Stack stack, List<String> names, Path work, Path logs) throws IOException {
    this.stack = stack;
    this.work = work;
    this.logs = logs;
    for (String name : names) {
      ports.put(name, FreePorts.next());
      Files.createDirectory(work.resolve(name));
      Files.deleteIfExists(log(name));
    }
  }

  int port(String name) {
    return Objects.requireNonNull(ports.get(name), name);
  }

  Path log(String name) {
    return logs.resolve(name + ".log");
  }

  boolean isAlive(String name) {
    return process(name).isAlive();
  }

  void start(String name) throws IOException, InterruptedException {
    String script = Stack.ROOT.resolve("start").toString();
    // Linux shares the CPUs between sessions, so other tests cannot starve the program.
    ProcessBuilder builder =
        new ProcessBuilder(
                "setsid", "setpriv", "--pdeathsig", "KILL", script, name.replaceFirst("-\\d$", ""))
            .directory(stack.directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log(name).toFile()));
    Map<String, String> variables = builder.environment();
    // Proxies and other settings of the machine must not reach the programs.
    variables.keySet().retainAll(List.of("PATH"));
    ports.forEach(
        (each, port) ->
            variables.put(each.toUpperCase(Locale.ROOT).replace('-', '_') + "_PORT", "" + port));
    variables.put("PORT", "" + port(name));
    variables.put("WORK", work.resolve(name).toString());
    variables.put("CACHE", Stack.CACHE.toString());
    variables.put("HEALTH_PATH", stack.healthPath());
    variables.put("METRICS_PATH", stack.metricsPath());
    try {
      parent.submit(() -> running.put(name, builder.start())).get();
    } catch (ExecutionException e) {
      throw new IOException(name + " cannot be started", e);
    }
  }

  /** Signals a process and its descendants. */
  void signalAll(String name, String signal) throws IOException, InterruptedException {
    // The parent is first, so that it starts no further child.
    send(signal, List.of(process(name).toHandle()));
    send(signal, process(name).descendants().toList());
  }

  /** Signals a process and waits for its end. {@code KILL} also reaches its descendants at once. */
  void stop(String name, String signal) throws IOException, InterruptedException {
    Process process = process(name);
    List<ProcessHandle> family = family(process);
    if (!signal.equals("KILL")) {
      send(signal, List.of(process.toHandle()));
      process.waitFor(STOP_SECONDS, SECONDS);
    }
    family.forEach(ProcessHandle::destroyForcibly);
    process.waitFor();
    running.remove(name);
  }

  void stopAll() throws IOException, InterruptedException {
    try {
      if (running.containsKey("postgres")) { // Only an orderly end frees its shared memory.
        signalAll("postgres", "CONT");
        stop("postgres", "QUIT");
      }
    } finally {
      running.values().forEach(each -> family(each).forEach(ProcessHandle::destroyForcibly));
      parent.shutdown();
    }
    for (Process each : running.values()) {
      each.waitFor();
    }
  }

  private Process process(String name) {
    return Objects.requireNonNull(running.get(name), name);
  }

  private static List<ProcessHandle> family(Process process) {
    return process.isAlive()
        ? Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList()
        : List.of();
  }

  private static void send(String signal, List<ProcessHandle> targets)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("kill", "-s", signal));
    targets.stream().filter(ProcessHandle::isAlive).forEach(each -> command.add("" + each.pid()));
    new ProcessBuilder(command).redirectError(Redirect.DISCARD).start().waitFor();
  }
}
