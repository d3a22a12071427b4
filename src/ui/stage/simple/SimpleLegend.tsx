import { focusKey, focusPartition } from '../../../app/store/selectors.ts';
import { highWatermarkOf } from '../../../projection/committed.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { MAX_BROKERS } from './use-replica-scene.ts';

/** Explains the records and messages of the Replicas view, and counts the brokers that it leaves out. */
export function SimpleLegend() {
  const { simple } = useStrings().stage;
  const highWatermark = usePlayground((state) => highWatermarkOf(state.view, focusKey(state) ?? ''));
  const hiddenCount = usePlayground((state) =>
    state.view.brokers.length <= MAX_BROKERS
      ? 0
      : state.view.brokers.length - Math.min(MAX_BROKERS, focusPartition(state)?.replicas.length ?? MAX_BROKERS),
  );
  return (
    <p className="simple-legend">
      <span className="watermark">{`${simple.highWatermark}: ${simple.offset(highWatermark)}`}</span>
      {(['committed', 'uncommitted', 'request', 'response'] as const).map((name) => (
        <span key={name} className={`key ${name}`}>
          {simple[name]}
        </span>
      ))}
      {hiddenCount === 0 ? null : <span className="more">{simple.moreBrokers(hiddenCount)}</span>}
    </p>
  );
}
