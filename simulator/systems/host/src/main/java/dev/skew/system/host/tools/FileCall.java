package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.DiskUsage;
import java.util.List;
import java.util.Optional;

/** One call of a tool that works on files, on a node or on the bastion. */
record FileCall(Hosts hosts, VirtualFiles files, Call call, Arguments args) {

  /** The body of such a tool. */
  @FunctionalInterface
  interface Command {
    Turn run(FileCall call) throws OptionException;
  }

  /** A tool's action on one operand. */
  @FunctionalInterface
  interface Action {
    Turn run(String path) throws FileException;
  }

  static ToolSpec tool(
      String name, String description, String usage, Options options, Command command) {
    return ToolSpec.of(
        name,
        description,
        name + " " + usage + "\n",
        options,
        (session, call, args) ->
            command.run(new FileCall(session.hosts(), session.files(), call, args)));
  }

  /** Runs an action for each path, and reports a failure as in {@code rm: cannot remove 'x'}. */
  Turn each(List<String> paths, String verb, Action action) {
    return Steps.each(
        paths,
        path -> {
          try {
            return action.run(path);
          } catch (FileException e) {
            return Turn.fail(
                call.tool().equals("ls") ? 2 : 1,
                call.tool() + ": cannot " + verb + " '" + path + "': " + e.getMessage());
          }
        });
  }

  /** Returns empty on the bastion. */
  Optional<OperatingSystem> os() {
    return Optional.ofNullable(call.host()).map(hosts.premises()::operatingSystem);
  }

  boolean belongsToFault(String path) {
    String absolute = VirtualFiles.resolve(call, path);
    return os().filter(os -> HostFiles.belongsToFault(os, absolute)).isPresent();
  }

  /** The mount point of the disk that holds an absolute path. */
  String mountpoint(String path) {
    return os().map(os -> os.storage().filesystemOf(path).mountpoint()).orElse("/");
  }

  /** The files that a directory holds without listing them, or one for any other file. */
  long inodes(VirtualFile file) {
    return os().stream()
        .flatMap(os -> os.storage().files().stream())
        .filter(each -> each.path().equals(file.path()) && each.bytes() == file.sizeBytes())
        .mapToLong(DiskUsage::files)
        .findFirst()
        .orElse(1);
  }

  /** Whether it is a directory whose files Skew counts, but does not list. */
  boolean hidesFiles(VirtualFile file) {
    try {
      return file.isDirectory()
          && os().stream()
              .flatMap(os -> os.storage().files().stream())
              .anyMatch(each -> each.path().equals(file.path()))
          && files.list(call, file.path()).isEmpty();
    } catch (FileException e) {
      return false;
    }
  }

  VirtualFile get(String path) throws FileException {
    return files.find(call, path).orElseThrow(() -> VirtualFiles.notFound(call, path));
  }

  List<String> operandsOrCurrentDirectory() {
    return args.operands().isEmpty() ? List.of(".") : args.operands();
  }

  List<String> requiredOperands() throws OptionException {
    if (args.operands().isEmpty()) {
      throw args.error("missing operand");
    }
    return args.operands();
  }

  /** The path of a file below an operand, with that operand as its prefix. */
  String displayPath(String operand, VirtualFile file) {
    String rest = below(operand, file);
    return rest.isEmpty() ? operand : operand.replaceFirst("/+$", "") + rest;
  }

  /** The number of levels between an operand and a file below it. */
  long depth(String operand, VirtualFile file) {
    return below(operand, file).chars().filter(each -> each == '/').count();
  }

  private String below(String operand, VirtualFile file) {
    String top = VirtualFiles.resolve(call, operand);
    return file.path().equals(top) ? "" : file.path().substring(top.equals("/") ? 0 : top.length());
  }
}
