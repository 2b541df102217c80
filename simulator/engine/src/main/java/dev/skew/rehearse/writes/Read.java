package dev.skew.rehearse.writes;

import java.util.List;

/** A successful read of the followed key, with its two messages. */
record Read(Origin origin, WriteStep request, WriteStep response, List<String> values) {}
