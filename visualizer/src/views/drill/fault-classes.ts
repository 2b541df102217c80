import { type ApiResponse, callApi } from "../../api/client";
import { useOnce } from "../../state/queries";

type FaultClasses = ApiResponse<"/api/sandboxes/{id}/drill/classes">["classes"];

/** The fault classes that the server accepts in a diagnosis, with their descriptions. */
export function useFaultClasses(): ReadonlyMap<string, string> {
  const { data } = useOnce(
    ["fault classes"],
    (details) => callApi("/api/sandboxes/{id}/drill/classes", details),
    true,
  );
  return describeClasses(data?.classes ?? []);
}

/** A class without a description is described by its aliases. */
export function describeClasses(classes: FaultClasses): ReadonlyMap<string, string> {
  return new Map<string, string>(
    classes.map(({ name, aliases, description }) => [name, description || aliases.join(", ")]),
  ).set("nothing", "no fault; the system is healthy");
}
