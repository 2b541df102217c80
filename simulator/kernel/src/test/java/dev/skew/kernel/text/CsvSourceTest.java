package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.CsvSource.Cell;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvSourceTest {

  @Test
  void cellsKeepTheirPositionAfterQuotesAndLineBreaks() {
    CsvSource source = CsvSource.parse("a,\"b\"\"\",c\r\n\r\n\"d\ne\",f\ng");

    assertThat(source.unterminated()).isEmpty();
    assertThat(source.records())
        .containsExactly(
            List.of(new Cell(1, 1, "a"), new Cell(1, 3, "b\""), new Cell(1, 9, "c")),
            List.of(new Cell(2, 1, "")),
            List.of(new Cell(3, 1, "d\ne"), new Cell(4, 4, "f")),
            List.of(new Cell(5, 1, "g")));
  }

  @Test
  void anUnterminatedQuoteIsLocatedWhereItOpens() {
    CsvSource source = CsvSource.parse("a,b\nc,\"d\ne,f");

    assertThat(source.unterminated()).contains(new Cell(2, 3, "d\ne,f"));
  }

  @Test
  void strayQuotesDoNotJoinCells() {
    CsvSource source = CsvSource.parse("5\" disk,\"a\"b\"c,d");

    assertThat(source.records().get(0))
        .extracting(Cell::text)
        .containsExactly("5\" disk", "ab\"c", "d");
  }
}
