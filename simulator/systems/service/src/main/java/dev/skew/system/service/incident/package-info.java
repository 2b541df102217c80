/** Finds the origin of an incident in an application's metrics, and drafts the application. */
@NullMarked
package dev.skew.system.service.incident;

import org.jspecify.annotations.NullMarked;
