package dev.skew.observe.promql;

import dev.skew.observe.promql.Aggregation.Group;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Evaluates {@code topk} and {@code bottomk} at each step. Tie-breaking is visible to users, so the
 * heap mirrors Go's {@code container/heap}.
 */
final class Ranking {

  private final double[] counts;
  private final int sign;

  Ranking(AggregateOperator operator, double[] counts, Mode mode) {
    this.sign = operator == AggregateOperator.TOPK ? 1 : -1;
    this.counts = counts;
    for (double each : counts) {
      requireCount(each, mode);
    }
  }

  private static void requireCount(double count, Mode mode) {
    if (mode == Mode.V3 && Double.isNaN(count)) {
      throw new PromqlQueryException("Parameter value is NaN");
    }
    if (!(Math.abs(count) <= Long.MAX_VALUE)) {
      throw new PromqlQueryException(
          "Scalar value %s overflows int64".formatted(Numbers.formatShort(count)));
    }
  }

  void addTo(ColumnBuilder columns, Collection<Group> groups) {
    for (Group group : groups) {
      List<double[]> chosen = new ArrayList<>();
      group.members().forEach(each -> chosen.add(Column.absent(counts.length)));
      Heap heap = new Heap(group.members());
      for (int i = 0; i < counts.length; i++) {
        choose(heap, i, chosen);
      }
      add(columns, group.members(), chosen, heap);
    }
  }

  private void choose(Heap heap, int step, List<double[]> chosen) {
    long count = (long) counts[step];
    heap.clear(step);
    for (int i = 0; i < heap.members.size() && count >= 1; i++) {
      if (heap.members.get(i).isPresentAt(step)) {
        heap.offer(i, count);
      }
    }
    for (int i = 0; i < heap.size; i++) {
      chosen.get(heap.indexes[i])[step] = heap.value(i);
    }
  }

  /** Orders the series by value if there is only one step, as instant queries do. */
  private void add(ColumnBuilder columns, List<Column> members, List<double[]> chosen, Heap heap) {
    if (counts.length == 1) {
      heap.sort();
    }
    for (int i = 0; i < (counts.length == 1 ? heap.size : members.size()); i++) {
      int index = counts.length == 1 ? heap.indexes[i] : i;
      Column member = members.get(index);
      columns.add(member.labels(), chosen.get(index), member.dropsName());
    }
  }

  /** A heap of members by their value at a step, with the next to be evicted at the root. */
  private final class Heap {

    private final List<Column> members;
    private final int[] indexes;
    private int step;
    private int size;

    Heap(List<Column> members) {
      this.members = members;
      this.indexes = new int[members.size()];
    }

    void clear(int newStep) {
      step = newStep;
      size = 0;
    }

    double value(int index) {
      return members.get(indexes[index]).values()[step];
    }

    void offer(int member, long count) {
      if (size < count) {
        indexes[size++] = member;
        siftUp(size - 1);
      } else if (ranksBelow(value(0), members.get(member).values()[step])) {
        indexes[0] = member;
        siftDown();
      }
    }

    /** NaN is evicted before any number, but not before another NaN. */
    private boolean ranksBelow(double one, double other) {
      return Double.isNaN(one) ? !Double.isNaN(other) : sign * one < sign * other;
    }

    private boolean isLess(int one, int other) {
      return Double.isNaN(value(one)) || sign * value(one) < sign * value(other);
    }

    private void siftUp(int from) {
      int child = from;
      while (child > 0 && isLess(child, (child - 1) / 2)) {
        swap(child, (child - 1) / 2);
        child = (child - 1) / 2;
      }
    }

    private void siftDown() {
      int parent = 0;
      while (2 * parent + 1 < size) {
        int child = 2 * parent + 1;
        if (child + 1 < size && isLess(child + 1, child)) {
          child++;
        }
        if (!isLess(child, parent)) {
          return;
        }
        swap(child, parent);
        parent = child;
      }
    }

    /** A stable insertion sort, which Go uses for small inputs. */
    void sort() {
      for (int i = 1; i < size; i++) {
        for (int j = i; j > 0 && isLess(j - 1, j); j--) {
          swap(j, j - 1);
        }
      }
    }

    private void swap(int one, int other) {
      int index = indexes[one];
      indexes[one] = indexes[other];
      indexes[other] = index;
    }
  }
}
