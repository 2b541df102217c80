package dev.skew.system.service;

import dev.skew.kernel.Reason;
import dev.skew.world.application.Defect;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.Arguments;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The flaws that need a heap or an event loop. A duration of zero stands for none.
 *
 * @param blockEvery zero if each request blocks
 */
record ProcessFlaws(Duration exhaustsHeap, Duration block, Duration blockEvery) {

  static final ProcessFlaws NONE = new ProcessFlaws(Duration.ZERO, Duration.ZERO, Duration.ZERO);

  private static final Flag<Duration> EXHAUST_HEAP =
      Flag.duration(
          "exhaust-heap",
          Duration.ZERO,
          "time in which a leak fills the heap, if requests keep coming");
  private static final Flag<Duration> BLOCK =
      Flag.duration("block", Duration.ZERO, "time for which each request blocks the event loop");
  private static final Flag<Duration> BLOCK_EVERY =
      Flag.duration(
          "block-every", Duration.ZERO, "interval of a timer that blocks instead of the requests");

  ProcessFlaws {
    Flaws.require(
        exhaustsHeap.compareTo(Duration.ofDays(365)) <= 0, "--exhaust-heap must be at most 365d");
    Flaws.require(
        block.isZero() || (block.toMillis() > 0 && block.compareTo(Duration.ofHours(1)) <= 0),
        "--block must be from 1ms to 1h");
    Flaws.require(
        blockEvery.compareTo(Duration.ofDays(1)) <= 0, "--block-every must be at most 1d");
    Flaws.require(
        blockEvery.isZero() || (!block.isZero() && block.compareTo(blockEvery) < 0),
        "--block-every requires a shorter --block");
  }

  static <F extends Fault> Verb.Builder<F> declare(
      Verb.Builder<F> verb, Function<F, ProcessFlaws> flaws) {
    return verb.with(EXHAUST_HEAP, flaws.andThen(ProcessFlaws::exhaustsHeap))
        .with(BLOCK, flaws.andThen(ProcessFlaws::block))
        .with(BLOCK_EVERY, flaws.andThen(ProcessFlaws::blockEvery));
  }

  static ProcessFlaws read(Arguments args) {
    return new ProcessFlaws(args.get(EXHAUST_HEAP), args.get(BLOCK), args.get(BLOCK_EVERY));
  }

  boolean leaks() {
    return !exhaustsHeap.isZero();
  }

  boolean blocks() {
    return !block.isZero();
  }

  boolean isHarmless() {
    return !leaks() && !blocks();
  }

  List<Defect.Effect> effects() {
    List<Defect.Effect> effects = new ArrayList<>();
    if (leaks()) {
      effects.add(new Defect.HeapExhaustion(exhaustsHeap));
    }
    if (blocks()) {
      effects.add(
          blockEvery.isZero()
              ? new Defect.BlockingRequests(block)
              : new Defect.BlockingTimer(block, blockEvery));
    }
    return effects;
  }

  Optional<Reason> check(String service, ServiceScope scope) {
    if (leaks() && !scope.hasHeapLimit(service)) {
      return Optional.of(ServiceRefusal.SERVICE_HAS_NO_LIMIT.with(service, "heap"));
    }
    return blocks() && !scope.graph().application().serverOf(service).hasEventLoop()
        ? Optional.of(ServiceRefusal.SERVICE_HAS_NO_LOOP.with(service))
        : Optional.empty();
  }
}
