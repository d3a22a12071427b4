import type { Workload } from '../../../engine/client/producer/producer-state.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import type { SentCommands } from '../../components/sent.ts';
import { StepSlider } from '../../components/StepSlider.tsx';
import { sendWithOutcome } from '../../menus/use-send.ts';
import { Choice } from './Choice.tsx';
import { LinesControls } from './LinesControls.tsx';
import { ArrivalControls } from './ArrivalControls.tsx';
import { effectiveClientConfig } from '../../../projection/configs/effective-config.ts';
import { releaseOfCluster } from '../../../projection/configs/config-rows.ts';
import { useGuard } from '../../components/use-guard.ts';

const RATES = [0, 0.5, 1, 2, 5, 10, 20, 50, 100, 200];
const KEYS = [0, 1, 2, 6, 20, 100, 1000];
const SKEWS = [0, 0.5, 1, 1.5, 2, 3];
const VALUE_BYTES = [8, 24, 100, 500, 2000, 10_000];
const LINGERS_MS = [0, 5, 50, 200, 400, 1000, 2000, 5000];
const BATCH_BYTES = [100, 300, 1000, 4000, 16_384, 65_536, 262_144];
const IN_FLIGHT = [1, 2, 3, 4, 5, 10];
const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
/** Idempotence requires acks=all and at most this many in-flight requests. */
const IDEMPOTENT_IN_FLIGHT = 5;

/** Controls a producer's workload and configs. Each change is a command. */
export function ProducerControls({ host }: { readonly host: string }) {
  const workload = usePlayground((state) => (state.clients?.producer?.host === host ? state.clients.workload : null));
  return (
    <>
      {workload === null ? null : <WorkloadControls host={host} workload={workload} />}
      <ConfigControls host={host} />
    </>
  );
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

function ConfigControls({ host }: { readonly host: string }) {
  const guard = useGuard();
  const { clients } = usePanelStrings();
  const { playground } = usePage();
  const texts = usePlayground((state) => state.view.configs.clients.find((row) => row.name === host)?.configs);
  const release = usePlayground(({ view }) => releaseOfCluster(view.configs));
  const value = (name: string): string => effectiveClientConfig('producer', texts ?? {}, name, release);
  const number = (name: string): number => Number(value(name));
  const configure = (configs: Readonly<Record<string, string | null>>): SentCommands =>
    sendWithOutcome(playground, [{ type: 'alterProducer', client: host, configs }]);
  const inFlight = number('max.in.flight.requests.per.connection');
  return (
    <section {...guard('clients')} className="sec controls">
      <h3>{clients.configs}</h3>
      <StepSlider
        label="linger.ms"
        value={number('linger.ms')}
        steps={LINGERS_MS}
        format={(ms) => `${ms} ms`}
        onChange={(ms) => configure({ 'linger.ms': String(ms) })}
      />
      <StepSlider
        label="batch.size"
        value={number('batch.size')}
        steps={BATCH_BYTES}
        format={byteSize}
        onChange={(bytes) => configure({ 'batch.size': String(bytes) })}
      />
      <StepSlider
        label="max.in.flight.requests.per.connection"
        value={inFlight}
        steps={IN_FLIGHT}
        onChange={(count) =>
          configure({
            'max.in.flight.requests.per.connection': String(count),
            ...(count > IDEMPOTENT_IN_FLIGHT ? { 'enable.idempotence': 'false' } : {}),
          })
        }
      />
      <Choice
        label="compression.type"
        value={value('compression.type')}
        options={CODECS}
        onPick={(codec) => configure({ 'compression.type': codec })}
      />
      <Choice
        label="acks"
        value={value('acks') === '-1' ? 'all' : value('acks')}
        options={['0', '1', 'all']}
        onPick={(acks) => configure({ acks, ...(acks === 'all' ? {} : { 'enable.idempotence': 'false' }) })}
      />
      <Choice
        label="enable.idempotence"
        value={value('enable.idempotence')}
        options={['false', 'true']}
        onPick={(on) =>
          configure(
            on === 'true'
              ? {
                  'enable.idempotence': 'true',
                  acks: 'all',
                  'max.in.flight.requests.per.connection': String(Math.min(IDEMPOTENT_IN_FLIGHT, inFlight)),
                }
              : { 'enable.idempotence': 'false' },
          )
        }
      />
      <p className="note">{clients.configsNote}</p>
    </section>
  );
}
