import { useEffect, useRef } from "react";
import { useKeys } from "../state/keys";
import { usePager, useSound } from "../state/pager";

/** Shows unacknowledged pages in the tab title and beeps for new ones. */
export function PagerSignal(props: { title: string }) {
  const pager = usePager();
  const [sound, setSound] = useSound();
  const last = pager?.last;
  const announced = useRef(last);
  useEffect(() => {
    if (sound && announced.current !== last && last !== undefined) {
      beep();
    }
    announced.current = last;
  }, [sound, last]);
  useKeys("Pager", [
    {
      key: "s",
      label: sound ? "Mute the pager" : "Unmute the pager",
      run: () => {
        if (!sound) {
          beep();
        }
        setSound(!sound);
      },
    },
  ]);
  const open =
    pager?.active.filter(({ by, silence }) => by === undefined && silence === undefined) ?? [];
  const names = [...new Set(open.map((each) => each.name))].join(", ");
  return <title>{`${names && `■ ${names} · `}${props.title} · Skew`}</title>;
}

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
