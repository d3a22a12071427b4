import type { Workload } from '../../../engine/client/producer/producer-state.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import type { SentCommands } from '../../components/sent.ts';
import { StepSlider } from '../../components/StepSlider.tsx';
import { sendWithOutcome } from '../../menus/use-send.ts';
import { LinesControls } from './LinesControls.tsx';
import { ArrivalControls } from './ArrivalControls.tsx';
import { useGuard } from '../../components/use-guard.ts';

const RATES = [0, 0.5, 1, 2, 5, 10, 20, 50, 100, 200];
const KEYS = [0, 1, 2, 6, 20, 100, 1000];
const SKEWS = [0, 0.5, 1, 1.5, 2, 3];
const VALUE_BYTES = [8, 24, 100, 500, 2000, 10_000];

/** Controls a producer's workload. Each change is a command. */
export function ProducerControls({ host }: { readonly host: string }) {
  const workload = usePlayground((state) => (state.clients?.producer?.host === host ? state.clients.workload : null));
  return workload === null ? null : <WorkloadControls host={host} workload={workload} />;
}

function WorkloadControls({ host, workload }: { readonly host: string; readonly workload: Workload }) {
  const guard = useGuard();
  const { clients } = usePanelStrings();
  const { playground } = usePage();
  const make = (change: Partial<Workload>): SentCommands =>
    sendWithOutcome(playground, [{ type: 'alterProducer', client: host, workload: change }]);
  return (
    <section {...guard('clients')} className="sec controls">
      <h3>{clients.workload}</h3>
      <StepSlider
        label={clients.rate}
        value={workload.recordsPerSecond}
        steps={RATES}
        format={(rate) => clients.perSecond(rate)}
        onChange={(recordsPerSecond) => make({ recordsPerSecond })}
      />
      <ArrivalControls workload={workload} onChange={(arrivals) => make({ arrivals })} />
      <StepSlider
        label={clients.keys}
        value={workload.keyCount}
        steps={KEYS}
        format={(count) => (count === 0 ? clients.noKeys : String(count))}
        onChange={(keyCount) => make({ keyCount })}
      />
      <StepSlider
        label={clients.skew}
        hint={clients.skewHint}
        value={workload.keySkew ?? 0}
        steps={SKEWS}
        format={(skew) => (skew === 0 ? clients.even : String(skew))}
        onChange={(keySkew) => make({ keySkew })}
      />
      {/* Replayed lines have their own size. */}
      {(workload.lines?.length ?? 0) > 0 ? null : (
        <StepSlider
          label={clients.valueSize}
          value={workload.valueBytes}
          steps={VALUE_BYTES}
          format={byteSize}
          onChange={(valueBytes) => make({ valueBytes })}
        />
      )}
      <LinesControls workload={workload} onChange={make} />
    </section>
  );
}
