import type { useReplay } from "../../state/start";
import { OpenFile } from "../../widgets/open-file";

/** Takes the file of a recording, to have its history again. */
export function OpenRecording(props: { replay: ReturnType<typeof useReplay> }) {
  const { replay } = props;
  return (
    <OpenFile
      size="compact-xs"
      title="Replay a recording downloaded from a sandbox or written by skew run --record"
      loading={replay.isPending}
      onFile={(file) => {
        replay.mutate(file);
      }}
    >
      Open recording
    </OpenFile>
  );
}
