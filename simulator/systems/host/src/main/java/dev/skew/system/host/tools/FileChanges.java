package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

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
              "[-r] SOURCE... TARGET",
              Options.gnu("cp")
                  .flags("-r -R --recursive -a --archive", "-f --force", "-p")
                  .unsupported("-i -n -u -v -l -s -t -T"),
              cp -> transfer(cp, /* isMove= */ false)),
          FileCall.tool(
              "mv",
              "move files",
              "SOURCE... TARGET",
              Options.gnu("mv").flags("-f --force").unsupported("-i -n -u -v -t -T"),
              mv -> transfer(mv, /* isMove= */ true)));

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

  private static Turn transfer(FileCall tool, boolean isMove) throws OptionException {
    List<String> operands = tool.args().operands();
    if (operands.size() < 2) {
      throw tool.args().error("missing file operand");
    }
    String target = operands.get(operands.size() - 1);
    if (operands.size() > 2 && !isDirectory(tool, target)) {
      throw tool.args().error("target '" + target + "' is not a directory");
    }
    List<String> sources = operands.subList(0, operands.size() - 1);
    if (!isMove) {
      return tool.each(sources, "copy", path -> transfer(tool, path, target, /* isMove= */ false));
    }
    return new Removal(tool, sources, "moved")
        .refusal()
        .orElseGet(() -> move(tool, sources, target));
  }

  /** Removes the sources that it has copied, even if others fail. */
  private static Turn move(FileCall mv, List<String> sources, String target) {
    List<String> copied = new ArrayList<>();
    FileCall.Action copy =
        path ->
            transfer(mv, path, target, /* isMove= */ true)
                .andThen(
                    answer -> {
                      if (answer.exitCode() == 0) {
                        copied.add(path);
                      }
                      return Turn.done(answer);
                    });
    return Steps.<Supplier<Turn>>each(
        List.of(() -> mv.each(sources, "move", copy), () -> new Removal(mv, copied, "moved").run()),
        Supplier::get);
  }

  /** Copies a file or tree to a path, or into it if it is a directory. */
  private static Turn transfer(FileCall tool, String path, String target, boolean isMove)
      throws FileException {
    VirtualFile source = tool.get(path);
    String destination =
        VirtualFiles.resolve(
            tool.call(), isDirectory(tool, target) ? target + "/" + source.name() : target);
    if (source.isDirectory() && !isMove && !tool.args().has("-r")) {
      throw new FileException("Is a directory; use -r");
    }
    if (VirtualFiles.isWithin(destination, source.path())) {
      throw new FileException("the target is the source, or inside it");
    }
    if (tool.belongsToFault(source.path())) {
      throw FileException.unsupported("this file can only be emptied or deleted");
    }
    return copy(tool, source, destination);
  }

  private static boolean isDirectory(FileCall tool, String path) {
    return tool.files().find(tool.call(), path).filter(VirtualFile::isDirectory).isPresent();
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
              return tool.files().createDirectory(tool.call(), path, /* withParents= */ true);
            })
        .andThen(answer -> Turn.done(ShellAnswer.failure(0, note).then(answer)));
  }
}
