package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** {@code rm}, {@code truncate}, {@code touch}, {@code mkdir}, {@code cp} and {@code mv}. */
final class FileChanges {

  static final List<ToolSpec> ALL =
      List.of(
          FileCall.tool(
              "rm",
              "delete files",
              "[-rf] PATH...",
              Options.gnu("rm")
                  .flags("-r -R --recursive", "-f --force", "-v --verbose")
                  .unsupported("-i -I -d --no-preserve-root"),
              FileChanges::rm),
          FileCall.tool(
              "truncate",
              "empty a file",
              "-s 0 PATH...",
              Options.gnu("truncate").values("-s --size").unsupported("-c -r -o"),
              FileChanges::truncate),
          FileCall.tool(
              "touch",
              "create an empty file",
              "PATH...",
              Options.gnu("touch").unsupported("-a -c -d -m -r -t"),
              touch ->
                  touch.each(
                      touch.requiredOperands(),
                      "touch",
                      path -> touch.files().write(touch.call(), path, "", true))),
          FileCall.tool(
              "mkdir",
              "create a directory",
              "[-p] PATH...",
              Options.gnu("mkdir").flags("-p --parents").values("-m --mode"),
              FileChanges::mkdir),
          FileCall.tool(
              "cp",
              "copy files",
              "[-r] SOURCE... TARGET",
              Options.gnu("cp")
                  .flags("-r -R --recursive -a --archive", "-f --force", "-p")
                  .unsupported("-i -n -u -v -l -s -t -T"),
              cp -> transfer(cp, false)),
          FileCall.tool(
              "mv",
              "move files",
              "SOURCE... TARGET",
              Options.gnu("mv").flags("-f --force").unsupported("-i -n -u -v -t -T"),
              mv -> transfer(mv, true)));

  private FileChanges() {}

  private static Turn rm(FileCall rm) throws OptionException {
    Arguments args = rm.args();
    return rm.each(
        args.has("-f") ? args.operands() : rm.requiredOperands(),
        "remove",
        path -> {
          // The files of a spool directory have no names, so the shell leaves their pattern as it
          // is.
          String parent = path.replaceFirst("/\\*$", "");
          if (!parent.equals(path) && rm.belongsToFault(parent)) {
            return rm.files().remove(rm.call(), parent);
          }
          if (args.has("-f") && rm.files().find(rm.call(), path).isEmpty()) {
            return Turn.print("");
          }
          if (rm.get(path).isDirectory() && !args.has("-r")) {
            throw new FileException("Is a directory");
          }
          return rm.files()
              .remove(rm.call(), path)
              .andThen(
                  answer ->
                      answer.exitCode() == 0 && args.has("-v")
                          ? Turn.print("removed '" + path + "'")
                          : Turn.done(answer));
        });
  }

  private static Turn truncate(FileCall truncate) throws OptionException {
    if (!truncate.args().value("-s", "").matches("0[KMG]?")) {
      throw truncate.args().error("only -s 0 is supported");
    }
    return truncate.each(
        truncate.requiredOperands(),
        "open",
        path -> truncate.files().write(truncate.call(), path, "", false));
  }

  private static Turn mkdir(FileCall mkdir) throws OptionException {
    return mkdir.each(
        mkdir.requiredOperands(),
        "create directory",
        path -> mkdir.files().createDirectory(mkdir.call(), path, mkdir.args().has("-p")));
  }

  private static Turn transfer(FileCall tool, boolean isMove) throws OptionException {
    List<String> operands = tool.args().operands();
    if (operands.size() < 2) {
      throw tool.args().error("missing file operand");
    }
    String target = operands.get(operands.size() - 1);
    boolean isIntoDirectory =
        tool.files().find(tool.call(), target).filter(VirtualFile::isDirectory).isPresent();
    if (operands.size() > 2 && !isIntoDirectory) {
      throw tool.args().error("target '" + target + "' is not a directory");
    }
    return tool.each(
        operands.subList(0, operands.size() - 1),
        isMove ? "move" : "copy",
        path -> {
          VirtualFile source = tool.get(path);
          String destination =
              VirtualFiles.resolve(
                  tool.call(), isIntoDirectory ? target + "/" + source.name() : target);
          if (source.isDirectory() && !isMove && !tool.args().has("-r")) {
            throw new FileException("Is a directory; use -r");
          }
          if (VirtualFiles.isWithin(destination, source.path())) {
            throw new FileException("the target is the source, or inside it");
          }
          if (tool.belongsToFault(source.path())) {
            throw new FileException(
                "Operation not supported (this file can only be emptied or deleted)");
          }
          return copy(tool, source, destination)
              .andThen(
                  copied ->
                      isMove && copied.exitCode() == 0
                          ? tool.each(
                                  List.of(path),
                                  "remove",
                                  each -> tool.files().remove(tool.call(), each))
                              .andThen(removed -> Turn.done(copied.then(removed)))
                          : Turn.done(copied));
        });
  }

  private static Turn copy(FileCall tool, VirtualFile source, String destination)
      throws FileException {
    Map<String, VirtualFile> copies = new LinkedHashMap<>();
    for (VirtualFile file : tool.files().walk(tool.call(), source.path())) {
      copies.put(destination + file.path().substring(source.path().length()), file);
    }
    Optional<String> data = tool.os().map(os -> os.storage().dataDirectory());
    boolean isServerData = data.isPresent() && VirtualFiles.isWithin(source.path(), data.get());
    String note =
        isServerData
            ? tool.call().tool()
                + ": the server's data is simulated; it cannot be restored from this copy"
            : "";
    return tool.each(
            List.copyOf(copies.keySet()),
            "create",
            path -> {
              VirtualFile file = Objects.requireNonNull(copies.get(path));
              if (!file.isDirectory()) {
                return tool.files().write(tool.call(), path, file.content().get(), false);
              }
              return tool.files().createDirectory(tool.call(), path, true);
            })
        .andThen(answer -> Turn.done(ShellAnswer.failure(0, note).then(answer)));
  }
}
