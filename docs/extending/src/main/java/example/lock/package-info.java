/** A lease-based lock service, as an example of a system that is added from outside. */
@NullMarked
package example.lock;

import org.jspecify.annotations.NullMarked;
