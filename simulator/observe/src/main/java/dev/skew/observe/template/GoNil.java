package dev.skew.observe.template;

/** Go's nil, the value of a dot that was not given. */
enum GoNil {
  NIL
}
