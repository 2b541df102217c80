package dev.skew.serve.agent;

import dev.skew.kernel.text.JsonText;
import dev.skew.training.exam.Refusal;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Calls a tool by its name, without a server. */
public final class ToolCalls {
  private ToolCalls() {}

  public static String call(ToolSet tools, String name, Map<String, Object> arguments)
      throws Refusal {
    return call(tools, name, arguments, () -> false);
  }

  public static String call(
      ToolSet tools, String name, Map<String, Object> arguments, BooleanSupplier isCanceled)
      throws Refusal {
    Tool tool =
        tools.tools().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    return tools.call(tool, JsonText.parse(JsonText.of(arguments)), isCanceled);
  }
}
