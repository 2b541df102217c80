import { useEffect, useRef } from "react";
import { useKeys } from "../state/keys";
import { usePager, useSound } from "../state/pager";

/** Says in the tab's title what pages, whichever view is open, and lets it be heard. */
export function PagerSignal(props: { title: string }) {
  const pager = usePager();
  const [sound, setSound] = useSound();
  const last = pager?.last;
  const heard = useRef(last);
  useEffect(() => {
    if (sound && heard.current !== last && last !== undefined) {
      beep();
    }
    heard.current = last;
  }, [sound, last]);
  useKeys("Pager", [
    {
      key: "s",
      does: sound ? "Mute the pager" : "Unmute the pager",
      run: () => {
        if (!sound) {
          beep();
        }
        setSound(!sound);
      },
    },
  ]);
  const open =
    pager?.paging.filter(({ by, silence }) => by === undefined && silence === undefined) ?? [];
  const names = [...new Set(open.map((each) => each.name))].join(", ");
  return <title>{`${names && `■ ${names} · `}${props.title} · Skew`}</title>;
}

/** Two short tones, as pagers have them. */
function beep(): void {
  const audio = new AudioContext();
  const volume = new GainNode(audio, { gain: 0.1 });
  const tone = new OscillatorNode(audio, { type: "square", frequency: 880 });
  tone.connect(volume).connect(audio.destination);
  tone.frequency.setValueAtTime(1175, audio.currentTime + 0.15);
  tone.onended = () => void audio.close();
  tone.start();
  tone.stop(audio.currentTime + 0.3);
}
