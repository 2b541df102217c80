package dev.skew.rehearse.shell;

import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tool is called.
 *
 * @param tool its name as it was typed
 * @param words the arguments
 * @param input what a pipe brings
 * @param host the machine on which it runs, null for the bastion
 * @param depth in how many other lines its line stands
 */
public record Call(
    String tool, List<String> words, String input, @Nullable NodeId host, int depth) {

  public Call {
    words = List.copyOf(words);
  }
}
