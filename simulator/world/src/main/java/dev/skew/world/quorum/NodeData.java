package dev.skew.world.quorum;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hints and the disk of one incarnation of a node, for external observers. */
public final class NodeData {

  private final CommitLog log;
  private final HintTable hints;
  private final int ringSize;

  NodeData(CommitLog log, HintTable hints, int ringSize) {
    this.log = log;
    this.hints = hints;
    this.ringSize = ringSize;
  }

  /** The hints that the running node has for a key, merged. */
  public Optional<Row> hint(String key) {
    return Optional.ofNullable(hints.find(key));
  }

  /**
   * The row of a key that the node would recover after a crash.
   *
   * @param survivingToken the token, as for {@link StoreNode#afterCrash}
   */
  public Optional<Row> savedRow(String key, long survivingToken) {
    return Optional.ofNullable(log.saved(-1, key, survivingToken));
  }

  /** The merged hints for a key that the node would recover after a crash. */
  public Optional<Row> savedHint(String key, long survivingToken) {
    return IntStream.range(0, ringSize)
        .boxed()
        .<Row>flatMap(target -> Stream.ofNullable(log.saved(target, key, survivingToken)))
        .reduce(Row::merge);
  }

  public void observeRows(RowObserver observer) {
    log.observe(observer);
  }
}
