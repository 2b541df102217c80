package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import java.util.ArrayList;
import java.util.List;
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
                      path -> touch.files().write(touch.call(), path, "", /* isAppend= */ true))),
          FileCall.tool(
              "mkdir",
              "create a directory",
              "[-p] PATH...",
              Options.gnu("mkdir").flags("-p --parents").values("-m --mode"),
              FileChanges::mkdir),
          FileCall.tool(
              "cp",
              "copy files",
              "[-r|-a] [-p] SOURCE... TARGET",
              Options.gnu("cp")
                  .flags("-r -R --recursive", "-a --archive", "-f --force", "-p")
                  .unsupported("-i -n -u -v -l -s -t -T"),
              cp -> new FileTransfer(cp, /* isMove= */ false).run()),
          FileCall.tool(
              "mv",
              "move files",
              "SOURCE... TARGET",
              Options.gnu("mv").flags("-f --force").unsupported("-i -n -u -v -t -T"),
              mv -> new FileTransfer(mv, /* isMove= */ true).run()));

  private FileChanges() {}

  private static Turn rm(FileCall rm) throws OptionException {
    Arguments args = rm.args();
    List<String> paths = new ArrayList<>();
    Turn checked =
        rm.each(
            args.has("-f") ? args.operands() : rm.requiredOperands(),
            "remove",
            path -> {
              paths.add(operand(rm, path));
              return Turn.print("");
            });
    return Steps.each(List.of(checked, new Removal(rm, paths, "deleted").run()), turn -> turn);
  }

  /** The path to delete for an operand of {@code rm}. */
  private static String operand(FileCall rm, String path) throws FileException {
    Optional<VirtualFile> file = rm.files().find(rm.call(), path);
    if (file.isEmpty()) {
      // The shell cannot expand a pattern in a directory whose files have no names.
      String parent = path.contains("/") ? path.substring(0, path.lastIndexOf('/') + 1) : ".";
      if (path.contains("*")
          && rm.files().find(rm.call(), parent).filter(rm::hidesFiles).isPresent()) {
        if (!path.matches("(.*/)?\\*") && rm.belongsToFault(parent)) {
          throw FileException.unsupported("Skew can delete these files only all at once");
        }
        return parent;
      }
      if (!rm.args().has("-f") && rm.files().hazards().ofTree(rm.call(), path, "").isEmpty()) {
        throw VirtualFiles.notFound(rm.call(), path);
      }
    } else if (file.get().isDirectory() && !rm.args().has("-r")) {
      throw new FileException("Is a directory");
    } else if (file.get().path().equals("/")) {
      throw new FileException("it is dangerous to operate recursively on '/'");
    }
    return path;
  }

  private static Turn truncate(FileCall truncate) throws OptionException {
    if (!truncate.args().value("-s", "").matches("0[KMG]?")) {
      throw truncate.args().error("only -s 0 is supported");
    }
    return truncate.each(
        truncate.requiredOperands(),
        "open",
        path -> truncate.files().write(truncate.call(), path, "", /* isAppend= */ false));
  }

  private static Turn mkdir(FileCall mkdir) throws OptionException {
    return mkdir.each(
        mkdir.requiredOperands(),
        "create directory",
        path -> mkdir.files().createDirectory(mkdir.call(), path, mkdir.args().has("-p")));
  }
}
