package dev.skew.system.etcd.etcdctl;

import dev.skew.rehearse.shell.BoxTable;
import dev.skew.rehearse.shell.BoxTable.Alignment;
import java.util.List;
import java.util.stream.Collectors;

/** A table in etcdctl's format, with centered titles and right-aligned cells. */
final class AsciiTable {

  private AsciiTable() {}

  static String of(List<String> titles, List<List<String>> rows) {
    BoxTable box = new BoxTable(titles, rows);
    String head = box.border() + box.line(titles, i -> Alignment.CENTER) + box.border();
    return rows.stream()
        .map(row -> box.line(row, i -> Alignment.RIGHT))
        .collect(Collectors.joining("", head, box.border()));
  }
}
