import { useEffect, useEffectEvent, useRef } from "react";
import { useLocation } from "wouter";
import { useSandbox } from "../state/sandbox";
import { useSelectedTime } from "../state/selected-time";
import { SUMMARY } from "./views";

/** Opens the summary when the run ends, unless the user is looking at an earlier time. */
export function OpenSummaryAtEnd() {
  const { id, hasSummary } = useSandbox();
  const [at] = useSelectedTime();
  const [, navigate] = useLocation();
  const hadSummary = useRef(hasSummary);
  const open = useEffectEvent(() => {
    if (at === undefined) {
      navigate(`/sandboxes/${id}/${SUMMARY.name}`);
    }
  });
  useEffect(() => {
    if (hasSummary && !hadSummary.current) {
      open();
    }
  }, [hasSummary]);
  return null;
}
