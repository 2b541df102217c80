import { Link } from "wouter";

/** A link back to the scenario list. */
export function CloseSweep() {
  return <Link href="/scenarios">Close</Link>;
}
