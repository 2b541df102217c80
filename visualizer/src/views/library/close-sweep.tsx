import { Link } from "wouter";

/** Leads back to the library without a sweep. */
export function CloseSweep() {
  return <Link href="/scenarios">Close</Link>;
}
