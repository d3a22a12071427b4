import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { DENSE_BROKER_COUNT } from '../../layout/dense-layout.ts';
import { TrafficMatrix } from './TrafficMatrix.tsx';

const BOUNDS = { x: 0, y: 0, width: 276, height: 276 };

/** The traffic matrix in the side panel, shown only for large clusters. */
export function TrafficSection() {
  const strings = useStrings();
  const isDense = usePlayground((state) => state.view.brokers.length >= DENSE_BROKER_COUNT);
  if (!isDense) return null;
  return (
    <section className="sec">
      <h3>{strings.stage.crowd.matrix}</h3>
      <svg width={BOUNDS.width} height={BOUNDS.height}>
        <TrafficMatrix bounds={BOUNDS} />
      </svg>
      <p className="note">{strings.stage.crowd.matrixNote}</p>
    </section>
  );
}
