package dev.skew.observe.history;

import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.alert.SampleAppender;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Adds the output that recording rules would have had before a run. A rule is evaluated only when a
 * query reads its output, and only as far back as that query looks.
 */
public final class RecordedHistory {

  /** Keeps a long chain of rules from exhausting the stack. */
  private static final int MAX_DEPTH = 64;

  /** The limit on the output of all rules in one cache. */
  private static final long MAX_OUTPUT_SAMPLES = 16_000_000;

  private final List<RuleGroup> groups;
  private final SeriesSource underlying;
  private final Settings settings;

  /** The timestamp of each rule's first successful evaluation in the run. */
  private final IdentityHashMap<Rule, Long> firstEvaluations =
      new IdentityHashMap<>(); // never iterated

  /** Rules have their own cache, so that no other query can change an alert. */
  private final Cache ofRules;

  private Cache ofQueries;

  /**
   * How and when rules are evaluated.
   *
   * @param firstMillis when history begins, since the epoch
   * @param startMillis when the run begins
   */
  public record Settings(
      PromqlOptions options, Phases phases, long firstMillis, long startMillis) {}

  /**
   * @param underlying the scraped history, and all series of the run
   */
  public RecordedHistory(List<RuleGroup> groups, SeriesSource underlying, Settings settings) {
    this.groups = groups;
    this.underlying = underlying;
    this.settings = settings;
    this.ofRules = new Cache();
    this.ofQueries = new Cache();
  }

  /** The series for the evaluation of the rules. */
  public SeriesSource forRules() {
    return ofRules;
  }

  /** The same series for all other queries. Their cache is emptied when it is full. */
  public SeriesSource forQueries() {
    return new Source() {
      @Override
      public List<Series> select(
          List<LabelMatcher> matchers, long fromMillis, long toMillis, BooleanSupplier isTimeUp) {
        boolean wasEmpty = ofQueries.outputSamples() == 0;
        try {
          return ofQueries.select(matchers, fromMillis, toMillis, isTimeUp);
        } catch (Backfill.TooExpensiveException e) {
          if (!ofQueries.isFull) {
            throw e;
          }
          ofQueries = new Cache();
          if (wasEmpty) {
            throw e;
          }
          return select(matchers, fromMillis, toMillis, isTimeUp);
        }
      }

      @Override
      PastIndex index() {
        return ofQueries.index;
      }
    };
  }

  /** A setup whose rules read this history, and continue it. */
  public RuleSetup precede(RuleSetup setup) {
    return setup.with(ofRules, continuedIn(setup.sink()));
  }

  /** A sink for the rules that also ends the past series that they no longer return. */
  private SampleAppender continuedIn(SampleAppender sink) {
    return new SampleAppender() {
      @Override
      public void append(Labels series, long atMillis, double value) {
        sink.append(series, atMillis, value);
      }

      @Override
      public void onEvaluated(Rule rule, long atMillis) {
        firstEvaluations.putIfAbsent(rule, atMillis);
        sink.onEvaluated(rule, atMillis);
      }
    };
  }

  /** Estimated heap of the output so far. */
  public long estimatedBytes() {
    return Stream.concat(ofRules.backfills.stream(), ofQueries.backfills.stream())
        .mapToLong(Backfill::estimatedBytes)
        .sum();
  }

  private abstract class Source implements SeriesSource {
    abstract PastIndex index();

    /** A listing of all names or all times must not evaluate every rule over all of history. */
    @Override
    public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
      boolean isListing =
          fromMillis <= 0 || matchers.stream().noneMatch(each -> each.name().equals(Labels.NAME));
      return isListing
          ? computed(matchers, fromMillis, toMillis)
          : select(matchers, fromMillis, toMillis, () -> false);
    }

    /** Selects among the series of the run and the output so far. */
    List<Series> computed(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
      List<Series> selected = underlying.select(matchers, fromMillis, toMillis);
      return fromMillis >= settings.startMillis ? selected : index().prependTo(selected, matchers);
    }
  }

  /** The output of the rules, as far as it has been read. */
  private final class Cache extends Source implements Backfill.Owner {
    private final List<Backfill> backfills = new ArrayList<>();
    private final PastIndex index = new PastIndex();

    /** The nesting of rules that read each other. */
    private int depth;

    private boolean isFull;

    Cache() {
      for (RuleGroup group : groups) {
        for (Rule rule : group.rules()) {
          if (rule instanceof Rule.Recording recording) {
            backfills.add(new Backfill(recording, group, this, settings));
          }
        }
      }
    }

    @Override
    public List<Series> select(
        List<LabelMatcher> matchers, long fromMillis, long toMillis, BooleanSupplier isTimeUp) {
      depth++;
      try {
        for (Backfill each : backfills) {
          if (fromMillis < settings.startMillis && each.mayMatch(matchers)) {
            if (depth > MAX_DEPTH) {
              throw new Backfill.TooExpensiveException(each.name());
            }
            each.extendTo(fromMillis, isTimeUp);
          }
        }
      } finally {
        depth--;
      }
      return computed(matchers, fromMillis, toMillis);
    }

    @Override
    PastIndex index() {
      return index;
    }

    @Override
    public void add(Rule.Recording rule, Series output) {
      index.add(output, () -> firstEvaluations.getOrDefault(rule, PastIndex.PENDING));
    }

    @Override
    public boolean hasRoomFor(long samples) {
      boolean hasRoom = outputSamples() + samples <= MAX_OUTPUT_SAMPLES;
      isFull |= !hasRoom;
      return hasRoom;
    }

    long outputSamples() {
      return backfills.stream().mapToLong(Backfill::outputSamples).sum();
    }
  }
}
