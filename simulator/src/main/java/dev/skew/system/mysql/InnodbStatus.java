package dev.skew.system.mysql;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.world.replica.ServerThread;
import dev.skew.world.replica.ServerView;
import java.util.Map;

/** The simulated parts of {@code SHOW ENGINE INNODB STATUS}. */
record InnodbStatus(ServerReport server) {

  static final String NOTE =
      "note: Skew shows only the simulated sections, and only transactions that hold or await a"
          + " row lock; deadlocks and semaphores are not simulated\n";

  /** The report of a server whose clock shows this time. */
  String text(long wallNanos) {
    return "\n"
        + "=".repeat(37)
        + Dates.format(wallNanos, "\n%F %T INNODB MONITOR OUTPUT\n")
        + "=".repeat(37)
        + "\n"
        + title("TRANSACTIONS")
        + transactions()
        + title("FILE I/O")
        + "Pending flushes (fsync) log: %s\n".formatted(status("Innodb_os_log_pending_fsyncs"))
        + title("BUFFER POOL AND MEMORY")
        + "Buffer pool size   %s\nFree buffers       %s\nDatabase pages     %s\n"
            .formatted(
                server.config().settings().bufferPoolBytes() / ServerResources.PAGE_BYTES,
                status("Innodb_buffer_pool_pages_free"),
                status("Innodb_buffer_pool_pages_data"))
        + title("ROW OPERATIONS")
        + "Number of rows inserted %s, updated %s, deleted %s, read %s\n"
            .formatted(
                status("Innodb_rows_inserted"),
                status("Innodb_rows_updated"),
                status("Innodb_rows_deleted"),
                status("Innodb_rows_read"))
        + "-".repeat(28)
        + "\nEND OF INNODB MONITOR OUTPUT\n"
        + "=".repeat(28)
        + "\n";
  }

  private String transactions() {
    StringBuilder text = new StringBuilder("LIST OF TRANSACTIONS FOR EACH SESSION:\n");
    Map<Long, String> statements = SystemTable.statements(server);
    for (ServerView.LockWait wait : server.view().lockWaits()) {
      long seconds = wait.nanos() / SimTime.SECOND;
      text.append(
          "---TRANSACTION %s, ACTIVE %s sec\nLOCK WAIT 1 row lock(s)\n%s\n%s\n"
              .formatted(
                  SystemTable.transactionId(server, wait.nanos()),
                  seconds,
                  thread(wait.thread()),
                  statements.getOrDefault(wait.thread(), "")));
      text.append(
          "------- TRX HAS BEEN WAITING %s SEC FOR THIS LOCK TO BE GRANTED:\n".formatted(seconds));
      text.append("RECORD LOCKS index PRIMARY of table `app`.`kv` lock_mode X waiting\n");
    }
    server
        .view()
        .lockHolder()
        .ifPresent(
            holder ->
                text.append(
                    "---TRANSACTION %s, ACTIVE %s sec\n%s row lock(s)\n%s\n"
                        .formatted(
                            SystemTable.transactionId(server, holder.nanos()),
                            holder.nanos() / SimTime.SECOND,
                            server.view().lockedRows(),
                            thread(holder.id()))));
    return text.toString();
  }

  private String thread(long id) {
    String text = "MySQL thread id " + id;
    for (ServerThread each : server.threads()) {
      if (each.id() == id) {
        return String.join(" ", text + ",", each.host(), each.user(), each.state().text()).strip();
      }
    }
    return text;
  }

  private String status(String name) {
    Reading reading =
        GlobalStatus.ALL.stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    return String.valueOf(reading.value().apply(server));
  }

  private static String title(String name) {
    String rule = "-".repeat(name.length()) + "\n";
    return rule + name + "\n" + rule;
  }
}
