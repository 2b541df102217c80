package dev.skew.observe.ruletest;

import dev.skew.observe.telemetry.SeriesSource;

/**
 * The monitoring data of a run.
 *
 * @param title a description with the scenario and seed
 * @param series the scraped series and the output of rules
 * @param startMillis the start of the run, since the epoch
 * @param endMillis its end, since the epoch
 * @param scrapeMillis the scrape interval
 */
public record ScrapedRun(
    String title, SeriesSource series, long startMillis, long endMillis, long scrapeMillis) {}
