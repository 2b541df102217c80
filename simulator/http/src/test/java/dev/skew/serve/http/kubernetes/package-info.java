/** The Kubernetes API of sandboxes, over HTTP and with real clients. */
package dev.skew.serve.http.kubernetes;
