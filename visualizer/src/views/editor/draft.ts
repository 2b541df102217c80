import { useState } from "react";
import { saveScenarioDraft, loadScenarioDraft } from "../../state/scenario-draft";

const TEMPLATE = `name: my-scenario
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
  readonly isEdited: boolean;
  readonly setDraft: (text: string) => void;
  /** Discards the draft and starts from a text. */
  readonly reset: (text: string) => void;
}

/** The editor's text; edits persist in the browser. */
export function useDraft(): Draft {
  const [initial, setInitial] = useState(TEMPLATE);
  const [edited, setEdited] = useState(loadScenarioDraft);
  return {
    draft: edited ?? initial,
    isEdited: edited !== null,
    setDraft: (text) => {
      if (text !== (edited ?? initial)) {
        setEdited(text);
        saveScenarioDraft(text);
      }
    },
    reset: (text) => {
      setInitial(text);
      setEdited(null);
      saveScenarioDraft(null);
    },
  };
}
