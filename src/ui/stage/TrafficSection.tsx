import { usePlayground, useWords } from '../context/playground-context.tsx';
import { CROWD } from '../layout/crowd-layout.ts';
import { TrafficMatrix } from './TrafficMatrix.tsx';

const ROOM = { x: 0, y: 0, width: 276, height: 276 };

/** The traffic matrix in the side panel, shown only for large clusters. */
export function TrafficSection() {
  const words = useWords();
  const isCrowd = usePlayground((state) => state.view.brokers.length >= CROWD);
  if (!isCrowd) return null;
  return (
    <section className="sec">
      <h3>{words.stage.crowd.matrix}</h3>
      <svg width={ROOM.width} height={ROOM.height}>
        <TrafficMatrix room={ROOM} />
      </svg>
      <p className="note">{words.stage.crowd.matrixNote}</p>
    </section>
  );
}
