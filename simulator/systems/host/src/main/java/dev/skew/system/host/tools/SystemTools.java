package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.UnitAct;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tools for a host's identity and kernel limits, and {@code reboot}. */
final class SystemTools {

  static final String BASTION = "skew";
  static final String KERNEL_RELEASE = "6.1.0";

  private static final Options HOSTNAME =
      Options.gnu("hostname")
          .flags("-f --fqdn", "-s --short", "-i --ip-address", "-I --all-ip-addresses");
  private static final Options UNAME =
      Options.gnu("uname")
          .flags("-a --all", "-s --kernel-name", "-n --nodename", "-r --kernel-release")
          .flags("-m --machine", "-o --operating-system")
          .unsupported("-v -p -i");

  static final List<ToolSpec> ALL =
      List.of(
          new ToolSpec(
              "hostname",
              "show the name or address of the host",
              "hostname [-i]\n",
              ToolSpec.EVERYWHERE,
              session -> call -> HOSTNAME.run(call, args -> hostname(call, args))),
          new ToolSpec(
              "uname",
              "show the kernel of the host",
              "uname [-a] [-r]\n",
              ToolSpec.EVERYWHERE,
              session -> call -> UNAME.run(call, args -> uname(call, args))),
          Node.tool(
              "nproc",
              "count a node's CPUs",
              "",
              Options.gnu("nproc").flags("--all"),
              (node, args) -> Turn.print(Integer.toString(node.os().spec().cores()))),
          Node.tool(
              "sysctl",
              "show and change a node's kernel limits",
              "-a\n[-n] fs.file-nr\n-w net.netfilter.nf_conntrack_max=1048576\n-w fs.file-max=2097152",
              Options.gnu("sysctl")
                  .flags("-a --all", "-n --values", "-w --write")
                  .unsupported("-p --load --system"),
              SystemTools::sysctl),
          Node.tool(
              "conntrack",
              "count a node's tracked connections",
              "-C",
              Options.gnu("conntrack")
                  .flags("-C --count", "-L --dump", "-S --stats")
                  .unsupported("-F --flush -D -E -p -o"),
              SystemTools::conntrack),
          Node.tool(
              "reboot",
              "reboot a node",
              "",
              Options.gnu("reboot").unsupported("-f --force -p --poweroff --halt"),
              (node, args) -> reboot(node)));

  private SystemTools() {}

  static Turn reboot(Node node) {
    return node.run(chaos(new UnitAct.Reboot()));
  }

  private static String name(Call call) {
    return call.host() == null ? BASTION : call.host().name();
  }

  private static Turn hostname(Call call, Arguments args) throws OptionException {
    if (!args.operands().isEmpty()) {
      throw args.error("changing the name is not supported");
    }
    if (!args.has("-i") && !args.has("-I")) {
      return Turn.print(name(call));
    }
    return call.host() == null
        ? HostTools.notOnBastion(call)
        : Turn.print(Hosts.address(call.host()));
  }

  private static Turn uname(Call call, Arguments args) {
    List<String> options = List.of("-s", "-n", "-r", "-m", "-o");
    List<String> values = List.of("Linux", name(call), KERNEL_RELEASE, "x86_64", "GNU/Linux");
    String out =
        IntStream.range(0, options.size())
            .filter(i -> args.has("-a") || args.has(options.get(i)))
            .mapToObj(values::get)
            .collect(Collectors.joining(" "));
    return Turn.print(out.isEmpty() ? "Linux" : out);
  }

  private static Turn conntrack(Node node, Arguments args) throws OptionException {
    if (!args.has("-C")) {
      throw args.error(
          "only -C is supported; the table has %d of %d entries, and ss -tan lists their sockets"
              .formatted(node.os().trackedConnections(), node.os().spec().maxConnections()));
    }
    return Turn.print(Long.toString(node.os().trackedConnections()));
  }

  private static Turn write(Node node, String[] setting) {
    String key = setting[0].strip().replace('/', '.');
    String value = setting[1].strip();
    try {
      return KernelFiles.set(node, key, value)
          .andThen(
              done -> done.exitCode() == 0 ? Turn.print(key + " = " + value) : Turn.done(done));
    } catch (FileException e) {
      return Turn.fail(1, "sysctl: setting key \"" + key + "\": " + e.getMessage());
    }
  }

  private static Turn sysctl(Node node, Arguments args) throws OptionException {
    if (args.has("-w") || args.operand(0).contains("=")) {
      return args.operands().isEmpty()
              || !args.operands().stream().allMatch(each -> each.contains("="))
          ? Turn.fail(1, "sysctl: a setting must be of the form name=value")
          : Steps.each(args.operands(), each -> write(node, each.split("=", 2)));
    }
    Map<String, String> all = KernelFiles.parameters(node.os());
    List<String> keys = args.has("-a") ? List.copyOf(all.keySet()) : args.operands();
    if (keys.isEmpty() || !all.keySet().containsAll(keys)) {
      throw args.error("only reading these keys is supported: " + String.join(", ", all.keySet()));
    }
    return Turn.print(
        Text.lines(keys.stream().map(key -> (args.has("-n") ? "" : key + " = ") + all.get(key))));
  }
}
