package dev.skew.serve.job;

import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.OptionalInt;

/**
 * What a server keeps of the request for a job.
 *
 * @param json the body without credentials and uploaded history
 * @param notes about its files
 * @param parallelRuns empty for as many as the server allows
 */
public record JobOrder(String json, MonitoringNotes notes, OptionalInt parallelRuns) {}
