package dev.skew.incidents.analysis;

import dev.skew.incidents.change.ActionItem;
import dev.skew.incidents.change.AlertingChange;
import dev.skew.incidents.change.ItemFiles;
import dev.skew.incidents.verdict.SeedDifference;
import dev.skew.runs.input.BadInputException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the user wants to learn about action items.
 *
 * @param items each is compared with the replay
 * @param findsHelp whether to try the settings on the cause's path too, and rank all
 * @param savesCheck whether to make a regression check with all given items
 * @param suggests whether to list the items that fit the system
 * @param page what a new alert is compared with, unless the team's rules page
 */
public record ItemQuestions(
    List<ActionItem> items,
    boolean findsHelp,
    boolean savesCheck,
    boolean suggests,
    PageReference page) {
  private static final int MAX_ITEMS = 5;

  public static final ItemQuestions NONE =
      new ItemQuestions(List.of(), false, false, false, new PageReference.Recorded());
  static final ItemQuestions SUGGESTIONS =
      new ItemQuestions(List.of(), false, false, true, new PageReference.Recorded());

  public ItemQuestions {
    items = List.copyOf(items);
  }

  /** Reads the items of a request, and the files that they name. */
  public static List<ActionItem> parse(@Nullable List<String> lines, ItemFiles files) {
    if (lines == null) {
      return List.of();
    }
    if (lines.size() > MAX_ITEMS) {
      throw wrongCount();
    }
    return lines.stream().map(line -> ActionItem.parse(line, files)).toList();
  }

  static BadInputException wrongCount() {
    return new BadInputException("give 1 to %d action items".formatted(MAX_ITEMS));
  }

  public boolean compares() {
    return findsHelp || !items.isEmpty();
  }

  /** The most simulations that the answers take. */
  int runs() {
    int variants = compares() ? 1 + items.size() + (findsHelp ? SuggestedSetting.MAX : 0) : 0;
    return variants * SeedDifference.MAX_SEEDS + (savesCheck ? 1 + newAlerts() : 0);
  }

  /** How many alerts the items add. */
  public int newAlerts() {
    return ActionItem.joining(items).changes(AlertingChange.NewAlert.class).size();
  }
}
