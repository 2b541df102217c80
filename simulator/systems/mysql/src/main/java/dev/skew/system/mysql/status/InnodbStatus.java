package dev.skew.system.mysql.status;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.server.ServerResources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The simulated parts of {@code SHOW ENGINE INNODB STATUS}. */
public record InnodbStatus(ServerReport server) {

  public static final String NOTE =
      "note: Skew shows only the simulated sections, and only transactions that hold or await a"
          + " row lock; deadlocks and semaphores are not simulated\n";

  private static final String HOLDER =
      """
      ---TRANSACTION %s, ACTIVE %s sec
      2 lock struct(s), heap size 1128, %s row lock(s)
      %s
      """;

  private static final String WAITER =
      """
      ---TRANSACTION %1$s, ACTIVE %2$s sec starting index read
      mysql tables in use 1, locked 1
      LOCK WAIT 2 lock struct(s), heap size 1128, %3$s row lock(s)
      %4$s
      %5$s
      ------- TRX HAS BEEN WAITING %2$s SEC FOR THIS LOCK TO BE GRANTED:
      RECORD LOCKS index PRIMARY of table `app`.`kv` trx id %1$s lock_mode X locks rec but not gap waiting
      ------------------
      """;

  /** The report of a server whose clock shows this time. */
  public String text(long wallNanos) {
    return "\n"
        + "=".repeat(37)
        + Dates.format(wallNanos, "\n%F %T INNODB MONITOR OUTPUT\n")
        + "=".repeat(37)
        + "\n"
        + title("TRANSACTIONS")
        + transactions(wallNanos)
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

  /** The newest transaction comes first. */
  private String transactions(long wallNanos) {
    StringBuilder text = new StringBuilder("LIST OF TRANSACTIONS FOR EACH SESSION:\n");
    List<RowLocks.Transaction> all = new RowLocks(server, wallNanos).transactions();
    Map<Long, ProcessList.Entry> threads = ProcessList.byId(server);
    for (int i = all.size() - 1; i >= 0; i--) {
      RowLocks.Transaction each = all.get(i);
      text.append(
          (each.isWaiting() ? WAITER : HOLDER)
              .formatted(
                  each.id(),
                  each.ageNanos() / SimTime.SECOND,
                  each.rowsLocked(),
                  thread(each.thread(), threads.get(each.thread())),
                  Objects.toString(each.query(), "")));
    }
    return text.toString();
  }

  private static String thread(long id, ProcessList.@Nullable Entry entry) {
    String text = "MySQL thread id " + id;
    return entry == null
        ? text
        : String.join(" ", text + ",", entry.host(), entry.user(), entry.state()).strip();
  }

  private String status(String name) {
    return String.valueOf(
        GlobalStatus.FIELDS.find(name, server).orElseThrow().value().apply(server));
  }

  private static String title(String name) {
    String rule = "-".repeat(name.length()) + "\n";
    return rule + name + "\n" + rule;
  }
}
