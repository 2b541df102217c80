package dev.skew.system.pekko.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A network namespace with only a loopback interface, in which each node has its own address. */
final class LabNetwork implements AutoCloseable {

  /** Keeps the namespace, and ends with its input if the test dies. */
  private final Process holder;

  private LabNetwork(Process holder) {
    this.holder = holder;
  }

  /** Returns the reason why this machine cannot run the lab, if any. */
  static Optional<String> unavailableReason() throws IOException {
    for (String program : List.of("unshare", "nsenter", "setsid", "ip", "iptables", "kill")) {
      if (failure(List.of("bash", "-c", "type -P " + program)).isPresent()) {
        return Optional.of("the lab needs " + program);
      }
    }
    return failure(List.of("unshare", "--net", "true"))
        .map(output -> "the lab needs root, to create namespaces");
  }

  static LabNetwork create() throws IOException {
    Process holder =
        new ProcessBuilder(
                "unshare", "--net", "sh", "-c", "ip link set lo up && echo up && exec cat")
            .redirectErrorStream(true)
            .start();
    // Until it answers, the holder may still be in the machine's own namespace.
    String answer = holder.inputReader(UTF_8).readLine();
    if (!"up".equals(answer)) {
      holder.destroyForcibly();
      throw new IOException("cannot create a network namespace: " + answer);
    }
    return new LabNetwork(holder);
  }

  static String addressOf(int node) {
    return "127.0.0." + (10 + node);
  }

  static int nodeAt(String address) {
    return IntStream.range(0, LabFault.NODES)
        .filter(node -> addressOf(node).equals(address))
        .findFirst()
        .orElseThrow();
  }

  /** The command that runs a program inside the namespace. */
  List<String> inside(List<String> command) {
    return Stream.concat(
            Stream.of("nsenter", "--target", Long.toString(holder.pid()), "--net"),
            command.stream())
        .toList();
  }

  /** Packets are dropped on arrival, so their sender notices nothing. */
  void partition(List<Integer> nodes, List<Integer> peers) throws IOException {
    String drop = "iptables -A INPUT -s %s -d %s -j DROP";
    String one = addressesOf(nodes);
    String other = addressesOf(peers);
    run(
        inside(
            List.of("sh", "-c", drop.formatted(one, other) + " && " + drop.formatted(other, one))));
  }

  private static String addressesOf(List<Integer> nodes) {
    return String.join(",", nodes.stream().map(LabNetwork::addressOf).toList());
  }

  void heal() throws IOException {
    run(inside(List.of("iptables", "-F", "INPUT")));
  }

  /** Runs a program that must succeed. */
  static void run(List<String> command) throws IOException {
    Optional<String> output = failure(command);
    if (output.isPresent()) {
      throw new IOException(command + " failed:\n" + output.get());
    }
  }

  private static Optional<String> failure(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return process.onExit().join().exitValue() == 0 ? Optional.empty() : Optional.of(output);
  }

  @Override
  public void close() {
    holder.destroyForcibly().onExit().join();
  }
}
