/** The objects of a Kubernetes cluster, their manifests, and the server that stores them. */
@NullMarked
package dev.skew.system.kubernetes.api;

import org.jspecify.annotations.NullMarked;
