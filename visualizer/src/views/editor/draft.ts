import { useState } from "react";
import { keepWrittenScenario, writtenScenario } from "../../state/written-scenario";

const BEGINNING = `name: my-scenario
description: Describe the failure that this scenario tests.
duration: 5m

topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: client, count: 2 }

workloads:
  - name: config
    target: consensus
    open: { rate: 50/s, sessions: 10 }
    mix: { linearizable: 50, write: 50 }

timeline:
  - { at: 1m, fault: chaos network partition --nodes 40%, for: 2m }

expect:
  - invariant: acknowledged-writes
`;

interface Draft {
  readonly draft: string;
  /** Whether somebody has written in it. */
  readonly isOwn: boolean;
  readonly setDraft: (text: string) => void;
  /** Begins anew with a text. */
  readonly begin: (text: string) => void;
}

/** The text that is worked on; what somebody has written is still there tomorrow. */
export function useDraft(): Draft {
  const [beginning, setBeginning] = useState(BEGINNING);
  const [own, setOwn] = useState(writtenScenario);
  return {
    draft: own ?? beginning,
    isOwn: own !== null,
    setDraft: (text) => {
      if (text !== (own ?? beginning)) {
        setOwn(text);
        keepWrittenScenario(text);
      }
    },
    begin: (text) => {
      setBeginning(text);
      setOwn(null);
      keepWrittenScenario(null);
    },
  };
}
