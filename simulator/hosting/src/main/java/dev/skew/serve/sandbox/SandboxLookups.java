package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.SandboxProtocol.Summary;
import dev.skew.training.lesson.LessonState;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests from the stored state of a sandbox.
 *
 * @param server the base URL of this server; empty if it is standalone
 */
record SandboxLookups(String server, SandboxStatus status, Supplier<List<String>> rejectedAlerts) {

  /** Returns false, without a reply, if the sandbox does not exist or lacks the data. */
  boolean answer(
      SandboxProtocol.Lookup request, SandboxState state, @Nullable SandboxException failure) {
    if (!state.exists()) {
      return false;
    }
    SandboxDefinition plan = state.plan();
    if (request instanceof SandboxProtocol.Locate locate) {
      locate.replyTo().tell(StatusReply.success(server));
    } else if (request instanceof SandboxProtocol.Inspect inspect) {
      inspect.replyTo().tell(StatusReply.success(summary(state, failure)));
    } else if (request instanceof SandboxProtocol.ExportPerson export) {
      export.replyTo().tell(StatusReply.success(new PersonalRecords(export.name(), state).json()));
    } else if (request instanceof SandboxProtocol.Describe describe && plan != null) {
      describe.replyTo().tell(StatusReply.success(description(plan, state)));
    } else {
      return false;
    }
    return true;
  }

  private static Summary summary(SandboxState state, @Nullable SandboxException failure) {
    SandboxDefinition plan = state.plan();
    return new Summary(
        failure == null ? "" : String.valueOf(failure.getMessage()),
        state.score() != null,
        plan == null ? 0 : plan.seed(),
        plan == null ? null : plan.training(),
        plan == null ? null : summary(plan.lesson(), state.handling().lesson()),
        state.handling().room().names());
  }

  private static SandboxProtocol.@Nullable LessonSummary summary(
      @Nullable LessonSettings lesson, @Nullable LessonState progress) {
    return lesson == null
        ? null
        : new SandboxProtocol.LessonSummary(
            lesson.course(),
            lesson.name(),
            lesson.trainee(),
            progress != null && progress.isFinished());
  }

  private Description description(SandboxDefinition plan, SandboxState state) {
    return new Description(
        plan,
        state.pace(),
        state.handling(),
        state.responderCommands(),
        state.commands(),
        state.canceled(),
        state.checkpoints(),
        state.score(),
        status,
        rejectedAlerts.get());
  }
}
