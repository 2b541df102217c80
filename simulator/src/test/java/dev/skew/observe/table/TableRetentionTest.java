package dev.skew.observe.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.log.SiteClocks;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.system.store.ConflictTable;
import dev.skew.world.clock.WallTime;
import dev.skew.world.quorum.StoreEvent.ConflictDetected;
import dev.skew.world.quorum.Versioning;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableRetentionTest {

  private static final TableSchema SCHEMA =
      TableSchema.of("things", "", TableSchema.text("name", ""), TableSchema.number("n", ""));

  @Test
  void aCopyKeepsItsRowsAndSqlReportsThoseDropped() throws SqlQueryException {
    RowStore store = new RowStore(SCHEMA, 5_000);
    fill(store, 12_345);

    Table copy = RowStore.copyOf(store);
    fill(store, 10_000);

    SqlDatabase database = new SqlDatabase(List.of(copy), 0, SqlLimits.STANDARD, Optional.empty());
    SqlAnswer answer =
        database.execute(
            "SELECT count(*), min(n), max(n) FROM things WHERE name = 'row-' || (n % 300)",
            List.of());
    assertThat(answer.rows().toString()).isEqualTo("[[5000, 7345, 12344]]");
    assertThat(answer.hints())
        .containsExactly("retention dropped the oldest rows of things (7,345 dropped)");
  }

  @Test
  void aFullTableStopsGrowing() {
    RowStore store = new RowStore(SCHEMA, 5_000);
    fill(store, 10_000);
    long bytes = store.estimatedBytes();

    fill(store, 100_000);

    assertThat(store.estimatedBytes()).isEqualTo(bytes);
  }

  @Test
  void packingKeepsExtremeNumbersAndMissingTexts() {
    long[] numbers = {Long.MAX_VALUE, -1, Long.MIN_VALUE, 0, 256};
    String[] texts = Arrays.asList(null, "", "a", "a", null, "größe", "a").toArray(new String[0]);

    assertThat(PackedColumn.ofNumbers(numbers, numbers.length).numbers()).isEqualTo(numbers);
    assertThat(Arrays.equals(PackedColumn.ofTexts(texts, texts.length).texts(), texts)).isTrue();
  }

  @Test
  void unresolvedConflictsAreDroppedToo() {
    SiteClocks clocks =
        new SiteClocks(
            new WallTime(0),
            node -> {
              throw new AssertionError("conflicts use no node's clock");
            });
    ConflictTable table = new ConflictTable(clocks, new WriteLog(clocks));
    detect(table, 0, 100_000);
    long bytes = table.estimatedBytes();

    detect(table, 100_000, 100_500);

    assertThat(table.estimatedBytes()).isEqualTo(bytes);
    assertThat(RowStore.copyOf(table).dropped()).isEqualTo(1_000);
  }

  private static void detect(ConflictTable table, int from, int to) {
    NodeId node = new NodeId(0, "store-0");
    for (int i = from; i < to; i++) {
      table.onDetected(
          i,
          new ConflictDetected(
              node, "key-" + i, Versioning.VECTOR_CLOCK, List.of(0, 1), List.of(1L, 2L)));
    }
  }

  private static void fill(RowStore store, int rows) {
    for (int i = 0; i < rows; i++) {
      store.text("row-" + i % 300).number(i).endRow();
    }
  }
}
