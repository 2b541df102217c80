package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.training.room.ChannelEntry;
import dev.skew.training.room.Message;
import dev.skew.training.room.Room;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The shell commands for the incident channel and the roles. They take no virtual time. */
enum RoomTool implements Keyword {
  CHANNEL("show the incident channel", "channel"),
  SAY("write in the incident channel", "say TEXT    such as: say 'I am rolling back orders'"),
  ROLE(
      "list, take or hand over the roles",
      """
      role                 list the participants and their roles
      role take ROLE       ROLE is commander, operator or communicator
      role give ROLE NAME  hand it over
      role release ROLE    give it up""");

  private final String description;
  private final String usage;

  RoomTool(String description, String usage) {
    this.description = description;
    this.usage = usage;
  }

  static Optional<RoomTool> named(String name) {
    return Keyword.find(values(), name);
  }

  /** In a solo drill, only stakeholders write. */
  static void addTo(Shell shell, boolean isHosted) {
    for (RoomTool each : isHosted ? List.of(values()) : List.of(CHANNEL)) {
      shell.delegate(each.label(), each.description, each.usage);
    }
    shell.markAsMessage(SAY.label());
  }

  CompletionStage<ShellAnswer> run(
      List<String> words, RoomActions actions, ResponderActivity activity) {
    return switch (this) {
      case CHANNEL ->
          words.isEmpty() ? actions.channel(activity).thenApply(RoomTool::print) : misuse();
      case SAY ->
          actions
              .say(Message.Kind.CHAT, "", String.join(" ", words), null)
              .thenApply(stored -> ShellAnswer.NOTHING);
      case ROLE ->
          words.isEmpty()
              ? CompletableFuture.completedStage(roles(activity))
              : changeRole(words, actions, activity.room());
    };
  }

  private CompletionStage<ShellAnswer> changeRole(
      List<String> words, RoomActions actions, Room room) {
    String verb = words.get(0);
    if (verb.equals("take") && words.size() == 2) {
      return actions.giveRole(words.get(1), null, room).thenApply(RoomTool::roles);
    }
    if (verb.equals("release") && words.size() == 2) {
      return actions.releaseRole(words.get(1)).thenApply(RoomTool::roles);
    }
    if (verb.equals("give") && words.size() > 2) {
      return actions
          .giveRole(words.get(1), String.join(" ", words.subList(2, words.size())), room)
          .thenApply(RoomTool::roles);
    }
    return misuse();
  }

  private CompletionStage<ShellAnswer> misuse() {
    return CompletableFuture.completedStage(ShellAnswer.failure(2, "usage:\n" + usage));
  }

  private static ShellAnswer print(List<ChannelEntry> entries) {
    List<String> lines =
        entries.stream()
            .map(each -> "[%s] %s".formatted(DisplayText.shortClock(each.atNanos()), each.words()))
            .toList();
    return ShellAnswer.of(lines.isEmpty() ? "no messages yet" : String.join("\n", lines));
  }

  private static ShellAnswer roles(ResponderActivity activity) {
    List<String> lines =
        activity.room().participants().stream()
            .map(
                each ->
                    each.name()
                        + ": "
                        + (each.roles().isEmpty()
                            ? "no role"
                            : String.join(", ", each.roleLabels())))
            .toList();
    return ShellAnswer.of(lines.isEmpty() ? "nobody has joined yet" : String.join("\n", lines));
  }
}
