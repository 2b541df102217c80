package dev.skew.serve.sandbox;

import dev.skew.rehearse.drill.Remark;
import dev.skew.serve.sandbox.ResponderActivity.StoredSilence;
import dev.skew.serve.sandbox.SandboxException.Kind;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Bounds what responders can store in one sandbox. The limits apply to new requests only, so a
 * journal that exceeds them still opens. Each method returns null if the request is accepted.
 */
final class StorageLimits {

  private static final int MAX_FIELD_LENGTH = 1_000;

  /** Keeps a silence with many empty matchers from being free. */
  private static final int MATCHER_OVERHEAD = 16;

  private static final Limit SILENCES = new Limit("silences", 5_000, 1_000_000);
  private static final Limit ACKNOWLEDGMENTS = new Limit("acknowledgments", 5_000, 1_000_000);
  private static final Limit SAYINGS = new Limit("diagnoses and hints", 5_000, 1_000_000);
  private static final Limit TICKS = new Limit("runbook ticks", 5_000, 1_000_000);
  private static final Limit COMMANDS = new Limit("on-call commands", 10_000, 2_000_000);

  private StorageLimits() {}

  private record Limit(String label, int count, long characters) {

    <T> @Nullable SandboxException refusal(List<T> stored, T added, ToLongFunction<T> size) {
      if (stored.size() >= count) {
        return new SandboxException(
            Kind.CONFLICT, "the sandbox has reached its limit of %d %s".formatted(count, label));
      }
      if (stored.stream().mapToLong(size).sum() + size.applyAsLong(added) > characters) {
        return new SandboxException(
            Kind.CONFLICT,
            "the sandbox's %s would exceed their limit of %d characters in total"
                .formatted(label, characters));
      }
      return null;
    }
  }

  static @Nullable SandboxException refusal(ResponderActivity stored, SandboxEvent event) {
    if (event instanceof SandboxEvent.Silenced added) {
      return SILENCES.refusal(stored.silences(), added.silence(), StorageLimits::sizeOf);
    }
    if (event instanceof SandboxEvent.Acknowledged added) {
      return refusal(stored, added.fingerprint(), added.acknowledgement());
    }
    if (event instanceof SandboxEvent.Said added) {
      return SAYINGS.refusal(
          stored.sayings(), added.saying(), each -> each.who().length() + each.claim().length());
    }
    if (event instanceof SandboxEvent.Remarked added
        && !added.remark().fitsAfter(stored.remarks())) {
      return new SandboxException(Kind.CONFLICT, Remark.limitMessage());
    }
    if (event instanceof SandboxEvent.Ticked added) {
      return TICKS.refusal(stored.ticks(), added.tick(), each -> each.runbook().length());
    }
    return null;
  }

  private static @Nullable SandboxException refusal(
      ResponderActivity stored, String fingerprint, ResponderActivity.Acknowledgement added) {
    if (added.by().length() > MAX_FIELD_LENGTH) {
      return tooLong("by");
    }
    return stored.acknowledged().containsKey(fingerprint)
        ? null
        : ACKNOWLEDGMENTS.refusal(
            List.copyOf(stored.acknowledged().values()), added, each -> each.by().length());
  }

  /** A trainer's experiment may have any number of commands, but a lesson may not. */
  static @Nullable SandboxException refusal(SandboxState state, SandboxProtocol.Execute command) {
    if (command.id().length() > MAX_FIELD_LENGTH) {
      return tooLong("id");
    }
    SandboxDefinition plan = state.plan();
    boolean isLesson = plan != null && plan.lesson() != null;
    if (!command.isOnCall() && !isLesson) {
      return null;
    }
    if (command.id().startsWith(SandboxState.INHERITED_ID_PREFIX)) { // It would not be counted.
      return new SandboxException(
          Kind.MALFORMED,
          "id must not start with %s, which marks inherited commands"
              .formatted(SandboxState.INHERITED_ID_PREFIX));
    }
    List<Integer> sizes =
        Stream.concat(state.commands().stream(), state.canceled().stream())
            .filter(each -> isLesson || SandboxState.isByResponder(each))
            .map(
                each -> each.id().length() + each.command().line().length() + each.typed().length())
            .toList();
    return COMMANDS.refusal(
        sizes,
        command.id().length() + command.line().length() + command.typed().length(),
        Integer::longValue);
  }

  static @Nullable SandboxException refusal(ClockMove move) {
    return move.id().length() > MAX_FIELD_LENGTH ? tooLong("id") : null;
  }

  private static SandboxException tooLong(String field) {
    return new SandboxException(
        Kind.MALFORMED, "%s must have at most %d characters".formatted(field, MAX_FIELD_LENGTH));
  }

  private static long sizeOf(StoredSilence silence) {
    return silence.matchers().stream()
            .mapToLong(each -> MATCHER_OVERHEAD + each.name().length() + each.value().length())
            .sum()
        + silence.annotations().entrySet().stream()
            .mapToLong(each -> MATCHER_OVERHEAD + each.getKey().length() + each.getValue().length())
            .sum()
        + silence.by().length()
        + silence.why().length();
  }
}
