import { useLocalStorage } from "@mantine/hooks";

/** The user's name for acknowledgments and diagnoses, stored in the browser. */
export function useMyName() {
  return useLocalStorage({ key: "skew name", defaultValue: "", getInitialValueInEffect: false });
}
