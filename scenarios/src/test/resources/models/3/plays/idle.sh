# Does nothing.
true
