package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Tools that filter and format text. */
public final class TextTools implements Toolbox {

  @Override
  public List<ToolSpec> tools() {
    List<ToolSpec> tools = new ArrayList<>(Copying.TOOLS);
    Collections.addAll(
        tools,
        Grep.tool("grep", "print matching lines"),
        Grep.tool("egrep", "the same as grep -E"),
        Grep.tool("fgrep", "the same as grep -F"),
        HeadTail.HEAD,
        HeadTail.TAIL,
        Sort.TOOL,
        Counting.UNIQ,
        Counting.WC,
        Cut.TOOL,
        Tr.TOOL,
        Tabulating.COLUMN,
        Tabulating.PASTE,
        Diff.TOOL,
        Bc.TOOL);
    tools.addAll(Converting.TOOLS);
    tools.add(Comm.TOOL);
    return tools;
  }
}
