package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Hazards;
import dev.skew.rehearse.shell.ServerData;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The deletion of files by one command. If it would destroy data in a way that is not simulated,
 * nothing is deleted and the attempt is recorded.
 */
final class Removal {
  private final FileCall tool;
  private final Hazards hazards;
  private final List<String> operands;
  private final String verb;

  /** What would be lost, by absolute path. */
  private final NavigableMap<String, Hazard> losses = new TreeMap<>();

  /** The server's data, if the command deletes all of it and that is simulated. */
  private final Optional<ServerData> wiped;

  /**
   * @param operands the operands, as typed; they need not exist
   * @param verb the verb, in the past tense, such as {@code deleted}
   */
  Removal(FileCall tool, List<String> operands, String verb) {
    this.tool = tool;
    this.hazards = tool.files().hazards();
    this.operands = operands;
    this.verb = verb;
    operands.forEach(path -> losses.putAll(hazards.ofTree(tool.call(), path, verb)));
    losses.keySet().removeIf(tool::belongsToFault);
    this.wiped =
        losses.isEmpty()
            ? Optional.empty()
            : hazards.data(tool.call()).filter(data -> data.wipe().isPresent() && covers(data));
  }

  private boolean covers(ServerData data) {
    List<String> essential =
        hazards.ofTree(tool.call(), data.directory(), "").entrySet().stream()
            .filter(each -> each.getValue().isSerious())
            .map(Map.Entry::getKey)
            .toList();
    return !essential.isEmpty() && losses.keySet().containsAll(essential);
  }

  private boolean isWiped(String path) {
    return wiped.filter(data -> VirtualFiles.isWithin(path, data.directory())).isPresent();
  }

  /** The refusal of the whole command, if it would cause a serious loss that is not simulated. */
  Optional<Turn> refusal() {
    List<String> paths = unsimulatedLosses(Hazard::isSerious);
    return paths.isEmpty() ? Optional.empty() : Optional.of(refuse(commonPath(paths), paths));
  }

  /** Names each file that was kept, because others in its directory may have been deleted. */
  private Turn refuseMinorLosses() {
    List<String> paths = unsimulatedLosses(loss -> !loss.isSerious());
    return paths.isEmpty() ? Turn.print("") : refuse(String.join(", ", paths), paths);
  }

  private Turn refuse(String kept, List<String> paths) {
    return hazards.refuse(tool.call(), kept, hazard(paths));
  }

  private List<String> unsimulatedLosses(Predicate<Hazard> filter) {
    return lostPaths(filter).filter(path -> !isWiped(path)).toList();
  }

  private Stream<String> lostPaths(Predicate<Hazard> filter) {
    return losses.entrySet().stream()
        .filter(each -> filter.test(each.getValue()))
        .map(Map.Entry::getKey);
  }

  /** One hazard for several files, with the consequence of the first. */
  private Hazard hazard(List<String> paths) {
    Hazard first = Objects.requireNonNull(losses.get(paths.get(0)));
    String action = verb + (paths.size() > 1 ? " files in " : " ") + commonPath(paths);
    return new Hazard(first.target(), action, first.consequence(), first.isSerious());
  }

  private static String commonPath(List<String> paths) {
    String top = paths.get(0);
    for (String path : paths) {
      while (!VirtualFiles.isWithin(path, top)) {
        top = top.substring(0, Math.max(1, top.lastIndexOf('/')));
      }
    }
    return top;
  }

  /** Deletes the operands that exist, with all that is in them. */
  Turn run() {
    List<Supplier<Turn>> steps =
        List.of(
            () -> wiped.map(this::wipe).orElse(Turn.print("")),
            () -> tool.each(operands, "remove", this::delete),
            this::refuseMinorLosses);
    return refusal().orElseGet(() -> Steps.each(steps, Supplier::get));
  }

  private Turn wipe(ServerData data) {
    Turn wipe = Acts.of(data.wipe().orElseThrow(), "", tool.call().tool() + ": ");
    if (data.isDisposable()) {
      return wipe;
    }
    return hazard(lostPaths(Hazard::isSerious).filter(this::isWiped).toList()).after(wipe);
  }

  /** A directory that cannot be removed as a whole is emptied entry by entry. */
  private Turn delete(String path) throws FileException {
    VirtualFile file = tool.files().find(tool.call(), path).orElse(null);
    if (file == null || losses.containsKey(file.path())) {
      return Turn.print("");
    }
    try {
      return tool.files().remove(tool.call(), path).andThen(answer -> report(path, answer));
    } catch (FileException e) {
      List<VirtualFile> entries =
          file.isDirectory() ? tool.files().list(tool.call(), path) : List.of();
      if (!e.isUnsupported() || (entries.isEmpty() && !isWiped(file.path()))) {
        throw e;
      }
      List<String> paths = entries.stream().map(each -> tool.displayPath(path, each)).toList();
      return tool.each(paths, "remove", this::delete).andThen(answer -> deleteIfOwn(file, answer));
    }
  }

  /** A directory of the session can hold files of the host, which have to go first. */
  private Turn deleteIfOwn(VirtualFile directory, ShellAnswer emptied) {
    FileCall.Action remove =
        path ->
            tool.files().isOwn(tool.call(), path) && tool.files().list(tool.call(), path).isEmpty()
                ? tool.files().remove(tool.call(), path)
                : Turn.print("");
    return emptied.exitCode() != 0
        ? Turn.done(emptied)
        : tool.each(List.of(directory.path()), "remove", remove)
            .andThen(answer -> Turn.done(emptied.then(answer)));
  }

  private Turn report(String path, ShellAnswer answer) {
    boolean isVerbose = tool.args().inOrder().stream().anyMatch(each -> each.name().equals("-v"));
    return answer.exitCode() == 0 && isVerbose
        ? Turn.print("removed '" + path + "'")
        : Turn.done(answer);
  }
}
