package dev.skew.rehearse.system;

import dev.skew.observe.lint.MetricFacts;
import dev.skew.observe.log.LogSource;
import dev.skew.observe.table.TableSource;
import dev.skew.rehearse.catalog.CatalogSource;
import dev.skew.rehearse.incident.draft.VocabularySource;
import dev.skew.rehearse.incident.metrics.DetectionSupport;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.scene.SceneSource;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.fault.spi.FaultProvider;

/**
 * A system with servers, such as etcd. Each superinterface is what one layer needs from it, and all
 * but {@code name}, {@code metricsPort} and {@code deploy} have defaults.
 *
 * <p>List the implementation in {@code META-INF/services/dev.skew.world.plugin.Plugin}. One
 * instance serves all runs at once, so the state of a run belongs in its {@code Deployment}.
 */
public interface SimulatedSystem
    extends SystemFactory,
        FaultProvider,
        LogSource,
        MetricFacts,
        TableSource,
        CatalogSource,
        SceneSource,
        DetectionSupport,
        ToolProvider,
        VocabularySource,
        InitSupport,
        TuningSupport {}
