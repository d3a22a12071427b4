import type { Arrivals, Workload } from '../../../engine/client/producer/producer-state.ts';
import type { SentCommands } from '../../components/sent.ts';
import { StepSlider } from '../../components/StepSlider.tsx';
import { Choice } from './Choice.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';

const ARRIVAL_TYPES: readonly Arrivals['type'][] = ['constant', 'bursty', 'poisson', 'ramp'];
const BURSTS = [2, 5, 10, 20, 50, 100];
const RAMP_RATES = [0.5, 1, 2, 5, 10, 20, 50, 100, 200];
const RAMP_MS = [5000, 10_000, 30_000, 60_000, 300_000];

interface ArrivalControlsProps {
  readonly workload: Workload;
  readonly onChange: (arrivals: Arrivals) => SentCommands;
}

/** Controls the arrival pattern of the application's records. */
export function ArrivalControls({ workload, onChange }: ArrivalControlsProps) {
  const { clients } = usePanelStrings();
  const arrivals: Arrivals = workload.arrivals ?? { type: 'constant' };
  return (
    <>
      <Choice
        label={clients.rhythm}
        value={arrivals.type}
        options={ARRIVAL_TYPES}
        textOf={(type) => clients.rhythms[type]}
        onPick={(type) => onChange(defaultArrivals(type, workload.recordsPerSecond))}
      />
      <p className="note">{clients.rhythmNotes[arrivals.type]}</p>
      {arrivals.type === 'bursty' ? (
        <StepSlider
          label={clients.burst}
          value={arrivals.burstRecords}
          steps={BURSTS}
          onChange={(burstRecords) => onChange({ type: 'bursty', burstRecords })}
        />
      ) : null}
      {arrivals.type === 'ramp' ? (
        <>
          <StepSlider
            label={clients.rampTo}
            value={arrivals.toRecordsPerSecond}
            steps={RAMP_RATES}
            format={clients.perSecond}
            onChange={(toRecordsPerSecond) => onChange({ ...arrivals, toRecordsPerSecond })}
          />
          <StepSlider
            label={clients.rampOver}
            value={arrivals.overMs}
            steps={RAMP_MS}
            format={(ms) => `${ms / 1000} s`}
            onChange={(overMs) => onChange({ ...arrivals, overMs })}
          />
        </>
      ) : null}
    </>
  );
}

/** Returns default parameters that make an arrival pattern clearly visible. */
function defaultArrivals(type: Arrivals['type'], recordsPerSecond: number): Arrivals {
  if (type === 'bursty') return { type, burstRecords: 10 };
  if (type === 'ramp') return { type, toRecordsPerSecond: recordsPerSecond < 50 ? 50 : 200, overMs: 30_000 };
  return { type };
}
