/** Code that the tests run inside simulated nodes, as a team's own. */
@NullMarked
package example.nodes;

import org.jspecify.annotations.NullMarked;
