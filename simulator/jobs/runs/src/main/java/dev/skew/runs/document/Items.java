package dev.skew.runs.document;

import java.util.List;

/** A list. */
public record Items(Style style, List<Item> items) implements Block {

  /** How a terminal sets the items apart. Markdown and HTML use bullets. */
  public enum Style {
    /** Each item starts with a hyphen. */
    BULLETS,
    /** Each item starts with its number. Its details stay on one line, to be copied. */
    NUMBERED,
    /** Each item starts with its number. Its details wrap, unless they are code. */
    TASKS,
    /** The items are indented below the paragraph that introduces them. */
    INDENTED,
    /** Each item and each detail stays on one line, so that scripts can read it. */
    LINES,
    /** Each item follows an empty line and stays on one line, as editors expect. Details wrap. */
    DIAGNOSTICS
  }

  /** An entry, with the lines below it. */
  public record Item(Text text, List<Text> details) {
    public Item {
      details = List.copyOf(details);
    }

    public static Item of(String text) {
      return new Item(Text.of(text), List.of());
    }
  }

  public Items {
    items = List.copyOf(items);
  }

  public static Items of(List<String> items) {
    return of(Style.BULLETS, items);
  }

  public static Items of(Style style, List<String> items) {
    return new Items(style, items.stream().map(Item::of).toList());
  }

  @Override
  public boolean isEmpty() {
    return items.isEmpty();
  }

  @Override
  public <R> R accept(Handler<R> handler) {
    return handler.onItems(this);
  }
}
