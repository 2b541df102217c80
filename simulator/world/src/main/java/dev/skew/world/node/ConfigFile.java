package dev.skew.world.node;

import java.util.Optional;
import java.util.function.Function;

/** A server's configuration file. It outlives the process, which reads it when it starts. */
public final class ConfigFile {

  private final String path;
  private final Function<String, Optional<String>> unsupported;
  private String text;

  /**
   * @param path absolute
   * @param unsupported finds a setting in a text that is not simulated, and describes it
   */
  public ConfigFile(String path, String text, Function<String, Optional<String>> unsupported) {
    this.path = path;
    this.text = text;
    this.unsupported = unsupported;
  }

  public String path() {
    return path;
  }

  public String text() {
    return text;
  }

  /** Why the file cannot have this text; empty if it can. */
  public Optional<String> unsupported(String newText) {
    return unsupported.apply(newText);
  }

  public void setText(String newText) {
    text = newText;
  }
}
