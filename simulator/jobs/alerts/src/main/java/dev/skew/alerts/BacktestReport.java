package dev.skew.alerts;

import dev.skew.alerts.backtest.Backtest;
import dev.skew.alerts.backtest.BacktestDelivery;
import dev.skew.alerts.backtest.BacktestJson;
import dev.skew.alerts.text.BacktestText;
import dev.skew.alerts.text.Printer;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.SkippedRule;
import java.util.List;
import java.util.Optional;

/**
 * When each alert would have fired.
 *
 * @param skipped the rules that Skew cannot evaluate
 * @param delivery present if the request has a routing
 */
public record BacktestReport(
    Backtest backtest, List<SkippedRule> skipped, Optional<BacktestDelivery> delivery) {

  public boolean hasTestedRule() {
    return backtest.results().stream().anyMatch(each -> !each.tested().isEmpty());
  }

  /** Writes the fields of one object. */
  public void writeTo(JsonObject json) {
    BacktestJson.write(json, backtest, skipped, delivery);
  }

  /** Prints the report, and shortens long lists unless {@code showsAll} is set. */
  public void print(Printer printer, boolean showsAll) {
    new BacktestText(printer, backtest, showsAll).write(skipped, delivery);
  }
}
