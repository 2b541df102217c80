/**
 * A call graph of services with the mechanisms that prevent or cause retry storms: timeouts,
 * retries with backoff and budgets, circuit breakers, bulkheads, load shedding, deadlines,
 * idempotency, caches and admission control.
 *
 * <p>{@link dev.skew.world.service.ServiceNode} is one instance, configured by a {@link
 * dev.skew.world.service.ServiceGraph} as a control plane would push it. It turns each {@link
 * dev.skew.world.service.ServiceInput} into a list of {@link dev.skew.world.service.ServiceEffect}.
 * Instances exchange {@link dev.skew.world.service.ServiceMessage} and record {@link
 * dev.skew.world.service.ServiceEvent}. Each mechanism has its own file: {@link
 * dev.skew.world.service.CircuitBreaker}, {@link dev.skew.world.service.RetryBudget}, {@link
 * dev.skew.world.service.Backoff}, {@link dev.skew.world.service.LoadShedding}, {@link
 * dev.skew.world.service.AdmissionGate}.
 *
 * <p>Each kind of component in {@link dev.skew.world.application} is one {@link
 * dev.skew.world.service.Behavior}. With sampled traffic, a call stands for several requests, and
 * each step passes its results to a {@link dev.skew.world.service.Continuation} in parts.
 *
 * <p>The failure model is from Bronson et al., "Metastable Failures in Distributed Systems", HotOS
 * 2021: work for callers that have given up keeps a system overloaded after the trigger is gone.
 *
 * <p>Imports kernel, meter, topology, clock, network and application. Uses no Pekko, I/O or system
 * clock.
 */
@NullMarked
package dev.skew.world.service;

import org.jspecify.annotations.NullMarked;
