/** Sends the alerts of sandboxes to a real Alertmanager. */
@NullMarked
package dev.skew.serve.http.alertmanager;

import org.jspecify.annotations.NullMarked;
