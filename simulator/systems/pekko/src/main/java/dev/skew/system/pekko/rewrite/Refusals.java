package dev.skew.system.pekko.rewrite;

import static dev.skew.system.pekko.process.Hazard.BLOCKING;
import static dev.skew.system.pekko.process.Hazard.FILE;
import static dev.skew.system.pekko.process.Hazard.PROGRAM;
import static dev.skew.system.pekko.process.Hazard.SOCKET;
import static dev.skew.system.pekko.process.Hazard.THREAD;

import dev.skew.system.pekko.process.Hazard;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The calls that stop a run. */
final class Refusals {

  private static final String NEW = "<init>";

  private record Rule(Hazard hazard, String owner, Pattern names) {}

  private static final List<Rule> RULES =
      List.of(
          rule(THREAD, "java.lang.Thread", "startVirtualThread"),
          rule(THREAD, "java.lang.Thread$Builder", "start"),
          rule(THREAD, "java.lang.Thread$Builder$OfPlatform", "start"),
          rule(THREAD, "java.lang.Thread$Builder$OfVirtual", "start"),
          rule(THREAD, "java.util.Timer", NEW),
          rule(THREAD, "java.util.concurrent.Executors", "new.*"),
          rule(THREAD, "java.util.concurrent.ForkJoinPool", NEW + "|commonPool"),
          rule(THREAD, "java.util.concurrent.ForkJoinTask", "fork"),
          rule(THREAD, "java.util.concurrent.ScheduledThreadPoolExecutor", NEW),
          rule(THREAD, "java.util.concurrent.SubmissionPublisher", NEW),
          rule(THREAD, "java.util.concurrent.ThreadPoolExecutor", NEW),
          rule(BLOCKING, "java.lang.Object", "wait"),
          rule(BLOCKING, "java.lang.Thread", "sleep|join"),
          rule(BLOCKING, "java.util.concurrent.CyclicBarrier", "await"),
          rule(BLOCKING, "java.util.concurrent.DelayQueue", "take"),
          rule(BLOCKING, "java.util.concurrent.Exchanger", "exchange"),
          rule(BLOCKING, "java.util.concurrent.Phaser", ".*[aA]wait.*"),
          rule(BLOCKING, "java.util.concurrent.SynchronousQueue", "take|put"),
          rule(BLOCKING, "java.util.concurrent.TimeUnit", "sleep|timedJoin|timedWait"),
          rule(BLOCKING, "java.util.concurrent.locks.Condition", "await.*"),
          rule(BLOCKING, "java.util.concurrent.locks.LockSupport", "park.*"),
          rule(SOCKET, "com.sun.net.httpserver.HttpServer", "create"),
          rule(SOCKET, "java.net.DatagramSocket", NEW),
          rule(SOCKET, "java.net.InetAddress", "getAllByName"),
          rule(SOCKET, "java.net.MulticastSocket", NEW),
          rule(SOCKET, "java.net.ServerSocket", NEW),
          rule(SOCKET, "java.net.Socket", NEW),
          rule(SOCKET, "java.net.http.HttpClient", "newHttpClient|send.*"),
          rule(SOCKET, "java.net.http.HttpClient$Builder", "build"),
          rule(SOCKET, "java.nio.channels.AsynchronousServerSocketChannel", "open"),
          rule(SOCKET, "java.nio.channels.AsynchronousSocketChannel", "open"),
          rule(SOCKET, "java.nio.channels.DatagramChannel", "open"),
          rule(SOCKET, "java.nio.channels.Selector", "open"),
          rule(SOCKET, "java.nio.channels.ServerSocketChannel", "open"),
          rule(SOCKET, "java.nio.channels.SocketChannel", "open"),
          rule(SOCKET, "java.nio.channels.spi.SelectorProvider", "open.*"),
          rule(SOCKET, "java.sql.DriverManager", "getConnection"),
          rule(SOCKET, "javax.net.ServerSocketFactory", "createServerSocket"),
          rule(SOCKET, "javax.net.SocketFactory", "createSocket"),
          rule(SOCKET, "javax.net.ssl.SSLSocketFactory", "createSocket"),
          rule(FILE, "java.io.File", "create.*File|delete|mkdirs?|renameTo"),
          rule(FILE, "java.io.FileOutputStream", NEW),
          rule(FILE, "java.io.FileWriter", NEW),
          rule(FILE, "java.io.RandomAccessFile", NEW),
          rule(FILE, "java.nio.channels.AsynchronousFileChannel", "open"),
          rule(FILE, "java.nio.channels.FileChannel", "open"),
          rule(
              FILE,
              "java.nio.file.Files",
              "copy|create.*|delete.*|move|newBufferedWriter|newOutputStream|write.*"),
          rule(PROGRAM, "java.lang.ProcessBuilder", "start.*"),
          rule(PROGRAM, "java.lang.Runtime", "exec"));

  private static final Map<String, List<Rule>> BY_OWNER =
      RULES.stream().collect(Collectors.groupingBy(Rule::owner));

  private Refusals() {}

  private static Rule rule(Hazard hazard, String className, String methodNames) {
    return new Rule(hazard, className.replace('.', '/'), Pattern.compile(methodNames));
  }

  /** Why a call is refused; null if it is allowed. */
  static @Nullable Hazard of(Call call) {
    for (Rule rule : BY_OWNER.getOrDefault(call.owner(), List.of())) {
      if (rule.names().matcher(call.name()).matches()) {
        return rule.hazard();
      }
    }
    return null;
  }
}
