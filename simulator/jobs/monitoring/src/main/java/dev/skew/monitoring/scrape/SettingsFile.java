package dev.skew.monitoring.scrape;

import dev.skew.monitoring.repository.ConfigFile;
import java.util.Optional;

/**
 * The settings of an exporter.
 *
 * @param id the name by which a mount refers to them; empty if they are a text inside a file that
 *     is no ConfigMap
 */
public record SettingsFile(ConfigFile content, Optional<String> id) {}
