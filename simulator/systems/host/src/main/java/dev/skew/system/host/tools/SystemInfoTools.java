package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.host.Filesystem;
import java.util.List;

/** Tools that list a node's CPUs, disks, mounts and logins. */
final class SystemInfoTools {

  static final List<ToolSpec> ALL =
      List.of(
          Node.tool(
              "lscpu",
              "describe a node's CPUs",
              "",
              Options.gnu("lscpu"),
              (node, args) -> lscpu(node)),
          Node.tool(
              "lsblk", "list a node's disks", "", Options.gnu("lsblk"), SystemInfoTools::lsblk),
          Node.tool(
              "mount",
              "list a node's filesystems",
              "",
              Options.gnu("mount").flags("-l").unsupported("-o -a -t"),
              SystemInfoTools::mount),
          Node.tool(
              "findmnt",
              "list a node's filesystems as a table",
              "[MOUNTPOINT]\n-T PATH",
              Options.gnu("findmnt").values("-T --target"),
              SystemInfoTools::findmnt),
          Node.tool(
              "swapon",
              "list a node's swap areas, of which there are none",
              "--show",
              Options.gnu("swapon").flags("--show", "-s --summary"),
              (node, args) -> listing(args, "")),
          Node.tool(
              "who",
              "show who is logged in, or the time of boot",
              "[-b]",
              Options.gnu("who").flags("-b --boot"),
              SystemInfoTools::who),
          Node.tool(
              "w",
              "show a node's load and who is logged in",
              "",
              Options.gnu("w"),
              (node, args) ->
                  listing(
                      args,
                      Top.uptime(node)
                          + "\nUSER     TTY      FROM             WHAT\noncall   pts/0    "
                          + Text.format("%-16s w", SystemTools.BASTION))));

  private SystemInfoTools() {}

  private static Turn listing(Arguments args, String text) throws OptionException {
    if (!args.operands().isEmpty()) {
      throw args.error("arguments are not supported in Skew");
    }
    return Turn.print(text);
  }

  private static Turn lscpu(Node node) {
    int cores = node.os().spec().cores();
    return Turn.print(
        Text.format(
            "Architecture:        x86_64\nCPU(s):              %d\nOn-line CPU(s) list: %s",
            cores, cores == 1 ? "0" : "0-" + (cores - 1)));
  }

  private static Turn lsblk(Node node, Arguments args) throws OptionException {
    List<Filesystem> all = node.os().storage().filesystems();
    StringBuilder out = new StringBuilder("NAME   MAJ:MIN RM  SIZE RO TYPE MOUNTPOINTS\n");
    out.append(
        Text.format(
            "sda      8:0    0 %5s  0 disk\n",
            Columns.humanSize(all.stream().mapToLong(Filesystem::sizeBytes).sum())));
    for (int i = 1; i <= all.size(); i++) {
      Filesystem each = all.get(i - 1);
      out.append(
          Text.format(
              "%s─sda%d   8:%d    0 %5s  0 part %s\n",
              i == all.size() ? "└" : "├",
              i,
              i,
              Columns.humanSize(each.sizeBytes()),
              each.mountpoint()));
    }
    return listing(args, out.toString());
  }

  private static Turn mount(Node node, Arguments args) throws OptionException {
    return listing(
        args,
        Text.lines(
            node.os().storage().filesystems().stream()
                .map(
                    each ->
                        each.device() + " on " + each.mountpoint() + " type ext4 (rw,relatime)")));
  }

  private static Turn findmnt(Node node, Arguments args) {
    String wanted =
        args.value("-T")
            .map(
                path ->
                    node.os()
                        .storage()
                        .filesystemOf(VirtualFiles.resolve(node.call(), path))
                        .mountpoint())
            .orElse(args.operand(0));
    List<Filesystem> shown =
        node.os().storage().filesystems().stream()
            .filter(each -> List.of("", each.mountpoint(), each.device()).contains(wanted))
            .toList();
    Columns table = new Columns("TARGET", "SOURCE", "FSTYPE", "OPTIONS");
    shown.forEach(each -> table.add(each.mountpoint(), each.device(), "ext4", "rw,relatime"));
    return shown.isEmpty() ? Turn.fail(1, "") : Turn.print(table.render(4));
  }

  private static Turn who(Node node, Arguments args) throws OptionException {
    return listing(
        args,
        args.has("-b")
            ? "         system boot  " + Dates.format(node.bootDateNanos(), "%F %H:%M")
            : "oncall   pts/0        (" + SystemTools.BASTION + ")");
  }
}
