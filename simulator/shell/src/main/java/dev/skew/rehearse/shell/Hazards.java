package dev.skew.rehearse.shell;

import dev.skew.kernel.text.BundledText;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the commands that would destroy something on a real host, and reports them. */
public final class Hazards {
  private static final String COMMON = BundledText.read(Hazards.class, "host-hazards.txt");

  /** Programs that Skew lacks, and that destroy their operands or lock the server out of them. */
  private static final Pattern OVERWRITES =
      Pattern.compile(
          "(dd|shred|unlink|(mkfs\\.ext\\d|mke2fs)(?!.* -n\\b)|mkfs(?!\\.ext\\d)\\S*|mkswap|blkdiscard"
              + "|wipefs(?=.* -([a-z]*[ao]|-all|-offset))(?!.* -([a-z]*n|-no-act))"
              + "|(gzip|bzip2|xz)(?!.* -([a-z]*[cdklt]|-(stdout|decompress|keep|list|test)))) .*");

  private static final Pattern LOCKS_OUT =
      Pattern.compile(
          "(chown( -\\S+)* (root|nobody)|chmod( -R)? (0?[0-5]\\d\\d|[ua]?-[rwx]+))\\b.*");

  private final Hosts hosts;
  private final VirtualFiles files;
  private final Map<String, HazardCatalog> catalogs = new HashMap<>(); // never iterated

  Hazards(Hosts hosts, VirtualFiles files) {
    this.hosts = hosts;
    this.files = files;
  }

  /** The data of the server on which a call runs. */
  public Optional<ServerData> data(Call call) {
    return Optional.ofNullable(call.host())
        .flatMap(node -> ToolProvider.of(hosts.machine(node)).data(hosts, node));
  }

  /**
   * What is lost with a file or a directory tree, by absolute path.
   *
   * @param verb the verb, in the past tense, such as {@code deleted}
   */
  public NavigableMap<String, Hazard> ofTree(Call call, String path, String verb) {
    NavigableMap<String, Hazard> found = new TreeMap<>();
    NodeId node = call.host();
    if (node == null || path.isEmpty()) {
      return found;
    }
    String top = VirtualFiles.resolve(call, path);
    HazardCatalog catalog = catalog(ToolProvider.of(hosts.machine(node)));
    List<String> listed = files.leaves(call, top);
    for (String each : listed) {
      if (!files.isOwn(call, each)) {
        catalog.ofFile(node.name(), verb, each, true).ifPresent(hazard -> found.put(each, hazard));
      }
    }
    if (found.isEmpty() && !files.isOwn(call, top)) {
      catalog.ofFile(node.name(), verb, top, false).ifPresent(hazard -> found.put(top, hazard));
    }
    if (!found.isEmpty()) {
      data(call).ifPresent(data -> data.expendable().forEach(found::remove));
    }
    return found;
  }

  /** Fails a change that is not simulated. It counts as harm, unless it is part of a repair. */
  public Turn refuse(Call call, String path, Hazard hazard) {
    String prefix = call.tool() + ": " + path;
    return data(call)
        .filter(data -> data.isDisposable() && path.startsWith("/var/lib/"))
        .map(data -> Turn.fail(1, prefix + ": not supported in Skew; " + data.advice()))
        .orElseGet(() -> hazard.refuse(prefix));
  }

  /** The refusal of a write that destroys a file. Editing configuration and logs does not. */
  Optional<Turn> refuseWrite(Call call, String path, String text, boolean isAppend) {
    if (isAppend || files.find(call, path + "/..").isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(ofTree(call, path, "overwrote").get(path))
        .filter(hazard -> hazard.isSerious() || text.isBlank())
        .map(hazard -> refuse(call, path, hazard));
  }

  /** The refusal of a program that Skew cannot run, if the command is destructive. */
  public Optional<Turn> refuseProgram(Call call) {
    String line = call.tool() + " " + String.join(" ", call.words());
    String place = Objects.toString(call.host(), "the bastion");
    for (ToolProvider system : Plugins.of(ToolProvider.class)) {
      Optional<Hazard> hazard = catalog(system).ofProgram(place, line);
      if (hazard.isPresent() && !hosts.withRole(system.name()).isEmpty()) {
        return hazard.map(each -> each.refuse(call.tool()));
      }
    }
    boolean locksOut = LOCKS_OUT.matcher(line).matches();
    if (!locksOut && !OVERWRITES.matcher(line).matches()) {
      return Optional.empty();
    }
    String lockout = "the server cannot open its files, and fails at the latest when it restarts";
    return call.words().stream()
        .filter(word -> call.tool().equals("dd") ? word.startsWith("of=") : !word.startsWith("-"))
        .flatMap(word -> ofTree(call, word.replaceFirst("^of=", ""), "").entrySet().stream())
        .filter(each -> each.getValue().isSerious())
        .findFirst()
        .map(
            each ->
                refuse(
                    call,
                    each.getKey(),
                    Hazard.serious(
                        place, "ran " + line, locksOut ? lockout : each.getValue().consequence())));
  }

  private HazardCatalog catalog(ToolProvider system) {
    return catalogs.computeIfAbsent(
        system.name(), name -> new HazardCatalog(system.hazards() + "\n" + COMMON));
  }
}
