/** kube-state-metrics, cAdvisor and the metrics of kubelets, and the discovery of pods. */
@NullMarked
package dev.skew.system.kubernetes.metrics;

import org.jspecify.annotations.NullMarked;
