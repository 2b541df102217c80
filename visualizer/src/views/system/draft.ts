import { keepPreviousData, useMutation, useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import { useAudit } from "./audit";
import { type Draft, savedIn, withCorrections } from "./corrections";
import { type Picked, readPicked, type Upload, withUpload } from "./uploads";

interface Work extends Upload {
  /** Changes with the files, and stands for them in the key of a query. */
  readonly revision: number;
  readonly corrections: readonly string[];
}

/** Outlasts a visit to another page. Files can hold secrets, so the browser does not save them. */
let kept: Work = { files: [], leftOut: [], revision: 0, corrections: [] };

/** The user's files and corrections, and the server's audit and draft of them. */
export function useDraft() {
  const [work, setWork] = useState(kept);
  useEffect(() => {
    kept = work;
  }, [work]);
  const { files, leftOut, revision, corrections } = work;
  const audit = useAudit(files, revision);
  const query = useQuery<Draft, Problem>({
    queryKey: ["system draft", revision, corrections],
    queryFn: () =>
      callApi("/api/drafts", { body: { files, corrections: [...corrections] } }, "post"),
    enabled: files.length > 0,
    staleTime: Infinity,
    refetchOnWindowFocus: false,
    placeholderData: keepPreviousData,
  });
  const upload = useMutation({
    mutationFn: async (picked: Picked[] | Promise<Picked[]>) => readPicked(await picked),
    onSuccess: (added) => {
      setWork((before) => ({
        ...withUpload(before, added),
        revision: before.revision + 1,
        corrections: withCorrections(before.corrections, savedIn(added.files)),
      }));
    },
  });
  return {
    files,
    leftOut,
    corrections,
    audit,
    query,
    upload,
    correct: (...lines: string[]) => {
      setWork({ ...work, corrections: withCorrections(corrections, lines) });
    },
    withdraw: (line: string) => {
      setWork({ ...work, corrections: corrections.filter((each) => each !== line) });
    },
    /** Removes a file or a folder. The corrections go with the last one. */
    remove: (top: string) => {
      const rest = files.filter(({ name }) => topOf(name) !== top);
      upload.reset();
      setWork({
        files: rest,
        leftOut: rest.length > 0 ? leftOut.filter((path) => topOf(path) !== top) : [],
        revision: revision + 1,
        corrections: rest.length > 0 ? corrections : [],
      });
    },
  };
}

/** The file or folder that the user chose. */
export function topOf(path: string): string {
  return path.replace(/\/.*/, "/");
}
