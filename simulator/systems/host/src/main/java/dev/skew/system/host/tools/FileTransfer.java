package dev.skew.system.host.tools;

import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One call of {@code cp} or {@code mv}, with the messages of GNU coreutils 9.1. The host itself
 * moves and copies the files whose space is simulated. Others are copied as text.
 */
record FileTransfer(FileCall tool, boolean isMove) {

  Turn run() throws OptionException {
    List<String> operands = tool.args().operands();
    if (operands.size() < 2) {
      throw tool.args()
          .error(
              operands.isEmpty()
                  ? "missing file operand"
                  : "missing destination file operand after '%s'".formatted(operands.get(0)));
    }
    String target = operands.get(operands.size() - 1);
    if (operands.size() > 2 && !isDirectory(target)) {
      String reason = exists(target) ? "Not a directory" : "No such file or directory";
      return fail("target '%s': %s".formatted(target, reason));
    }
    List<String> sources = operands.subList(0, operands.size() - 1);
    if (!isMove) {
      return tool.each(sources, "stat", path -> transfer(path, target));
    }
    return new Removal(tool, sources, "moved").refusal().orElseGet(() -> move(sources, target));
  }

  /** Removes the sources that it has copied, even if others fail. */
  private Turn move(List<String> sources, String target) {
    List<String> copied = new ArrayList<>();
    FileCall.Action copy =
        path -> {
          boolean isLeftToHost = tool.belongsToFault(path);
          return transfer(path, target)
              .andThen(
                  answer -> {
                    if (answer.exitCode() == 0 && !isLeftToHost && exists(path)) {
                      copied.add(path);
                    }
                    return Turn.done(answer);
                  });
        };
    return Steps.<Supplier<Turn>>each(
        List.of(
            () -> tool.each(sources, "stat", copy), () -> new Removal(tool, copied, "moved").run()),
        Supplier::get);
  }

  /** Copies a file or tree to a path, or into it if it is a directory. */
  private Turn transfer(String path, String target) throws FileException {
    VirtualFile source = tool.get(path);
    String destination =
        isDirectory(target) ? target.replaceFirst("/*$", "/") + source.name() : target;
    Optional<String> conflict = conflict(source, path, destination);
    if (conflict.isPresent()) {
      return fail(conflict.get());
    }
    if (tool.belongsToFault(path) && !hostMovesFiles()) {
      return cannotWrite(
          path, destination, FileException.unsupported("this file can only be emptied or deleted"));
    }
    ShellAnswer note = noteOn(source);
    Turn copies =
        Steps.each(
            tool.files().walk(tool.call(), path),
            file ->
                copy(
                    file,
                    tool.displayPath(path, file),
                    destination + below(source, file),
                    file.path().equals(source.path())));
    return copies.andThen(answer -> Turn.done(note.then(answer)));
  }

  private Optional<String> conflict(VirtualFile source, String path, String destination) {
    String absolute = VirtualFiles.resolve(tool.call(), destination);
    String message = "";
    if (source.isDirectory() && !isMove && !tool.args().has("-r") && !tool.args().has("-a")) {
      message = "-r not specified; omitting directory '%1$s'";
    } else if (absolute.equals(source.path())) {
      message = "'%s' and '%s' are the same file";
    } else if (source.isDirectory() && VirtualFiles.isWithin(absolute, source.path())) {
      message =
          isMove
              ? "cannot move '%s' to a subdirectory of itself, '%s'"
              : "cannot copy a directory, '%s', into itself, '%s'";
    } else if (exists(absolute) && isDirectory(absolute) != source.isDirectory()) {
      message =
          source.isDirectory()
              ? "cannot overwrite non-directory '%2$s' with directory '%1$s'"
              : "cannot overwrite directory '%2$s' with non-directory";
    }
    return message.isEmpty() ? Optional.empty() : Optional.of(message.formatted(path, destination));
  }

  private static String below(VirtualFile top, VirtualFile file) {
    return file.path().substring(top.path().length());
  }

  private ShellAnswer noteOn(VirtualFile source) {
    boolean isServerData =
        !tool.belongsToFault(source.path())
            && !tool.files().isOwn(tool.call(), source.path())
            && tool.os()
                .filter(os -> VirtualFiles.isWithin(source.path(), os.storage().dataDirectory()))
                .isPresent();
    String note = ": the server's data is simulated; it cannot be restored from this copy";
    return ShellAnswer.failure(0, isServerData ? tool.call().tool() + note : "");
  }

  private Turn copy(VirtualFile file, String path, String destination, boolean isOperand) {
    try {
      if (!file.isDirectory() && destination.endsWith("/")) {
        throw new FileException("Not a directory");
      }
      if (hostMovesFiles()
          && (tool.belongsToFault(file.path()) || (isOperand && isSizedData(file, destination)))) {
        return onHost(file, destination);
      }
      return file.isDirectory()
          ? tool.files()
              .createDirectory(tool.call(), destination, /* withParents= */ exists(destination))
          : copyText(file, destination);
    } catch (FileException e) {
      return cannotWrite(path, destination, e);
    }
  }

  /** Whether it is a file of the server, such as an old log, whose copy can take its space. */
  private boolean isSizedData(VirtualFile file, String destination) {
    return !file.isDirectory()
        && HostAction.Transfer.isTarget(VirtualFiles.resolve(tool.call(), destination))
        && tool.os().flatMap(os -> os.storage().findOriginal(file.path())).isPresent();
  }

  private Turn copyText(VirtualFile file, String destination) throws FileException {
    Turn written = tool.files().write(tool.call(), destination, file.content().get(), false);
    return written.andThen(
        answer -> {
          if (keepsTime() && answer.exitCode() == 0) {
            tool.files().setModified(tool.call(), destination, file.modifiedNanos());
          }
          return Turn.done(answer);
        });
  }

  private Turn onHost(VirtualFile file, String destination) throws FileException {
    String target = VirtualFiles.resolve(tool.call(), destination);
    if (!isMove && target.equals(VirtualFiles.NULL)) {
      return Turn.print("");
    }
    if (!HostAction.Transfer.isTarget(target)) {
      throw FileException.unsupported(
          "use a path on a disk, of up to 200 letters, digits and the characters . _ -");
    }
    Optional<Turn> refusal =
        tool.belongsToFault(target) ? Optional.empty() : tool.files().vacate(tool.call(), target);
    Fault action =
        isMove && tool.belongsToFault(file.path())
            ? new HostAction.Move(file.path(), target)
            : new HostAction.Copy(file.path(), target, keepsTime());
    ChaosLine line = ChaosLine.chaos(action).on(Objects.requireNonNull(tool.call().host()));
    return refusal.orElseGet(() -> Acts.of(line, "", tool.call().tool() + ": "));
  }

  private boolean hostMovesFiles() {
    Cluster cluster = tool.hosts().premises().find(Cluster.class).orElseThrow();
    return ModelFeature.MOVABLE_FILES.isIn(cluster.scenario().model());
  }

  private boolean keepsTime() {
    return isMove || tool.args().has("-p") || tool.args().has("-a");
  }

  private Turn cannotWrite(String path, String destination, FileException problem) {
    String action =
        isMove
            ? "move '%s' to '%s'".formatted(path, destination)
            : "create regular file '%s'".formatted(destination);
    return fail("cannot %s: %s".formatted(action, problem.getMessage()));
  }

  private Turn fail(String message) {
    return Turn.fail(1, tool.call().tool() + ": " + message);
  }

  private boolean exists(String path) {
    return tool.files().find(tool.call(), path).isPresent();
  }

  private boolean isDirectory(String path) {
    return tool.files().find(tool.call(), path).filter(VirtualFile::isDirectory).isPresent();
  }
}
