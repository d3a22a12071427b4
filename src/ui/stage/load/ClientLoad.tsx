import { useShallow } from 'zustand/react/shallow';
import { byteRateText, figureText, percentText } from '../../../projection/load/figure-text.ts';
import type { LoadSender } from '../../../projection/load-view.ts';
import { StepSlider } from '../../components/StepSlider.tsx';
import { useGuard } from '../../components/use-guard.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { sendWithOutcome } from '../../menus/use-send.ts';
import { ConfigChip } from '../producer/ConfigChip.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { GaugeBar } from './GaugeBar.tsx';
import { loadSteps } from './load-steps.ts';
import { isBottleneck } from './shown-bottleneck.ts';

interface ProducerProps {
  readonly host: string;
  readonly hasConfigs: boolean;
  readonly isWide?: boolean;
}

function useSender(host: string): LoadSender | undefined {
  return usePlayground(({ view }) => view.load?.senders.find((sender) => sender.host === host));
}

/** The slider that sets a producer's load, and the configs that matter most under load. */
export function ProducerControls({ host, hasConfigs, isWide = false }: ProducerProps) {
  const { playground } = usePage();
  const guard = useGuard();
  const strings = usePanelStrings().load;
  const sender = useSender(host);
  const capacity = usePlayground(({ view }) => view.run.hardware?.networkBytesPerSecond);
  const subject = useSubject({ kind: 'load', host });
  if (sender === undefined) return null;
  const { configs, valueBytes } = sender;
  const command = (recordsPerSecond: number) =>
    ({ type: 'alterProducer', client: host, workload: { recordsPerSecond } }) as const;
  return (
    <>
      <div className="load-slider" data-subject={subject} {...guard(command(0))}>
        <StepSlider
          label={strings.load}
          value={configs.recordsPerSecond ?? 0}
          steps={loadSteps(capacity, valueBytes)}
          format={(rate) => (isWide ? strings.perSecond : strings.shortPerSecond)(figureText(rate))}
          onChange={(rate) => sendWithOutcome(playground, [command(rate)])}
        />
      </div>
      {hasConfigs ? (
        <div className="load-configs">
          {(['batch.size', 'compression.type', 'acks'] as const).map((name) => (
            <ConfigChip key={name} name={name} host={host} configs={configs} />
          ))}
        </div>
      ) : null}
    </>
  );
}

/** send() counts as waiting if it does so for this part of the time. */
const WAITING = 0.05;

/** The content of a producer's card under load. */
export function ProducerLoad(props: ProducerProps) {
  const { host, isWide = false } = props;
  const strings = usePanelStrings().load;
  const valueBytes = useSender(host)?.valueBytes;
  const topic = usePlayground(({ view }) => view.producers.find((one) => one.host === host)?.topic);
  const load = usePlayground(({ view }) => view.load?.producers.find((one) => one.host === host));
  const isFull = usePlayground((state) => isBottleneck(state, host, 'producerCpu', load?.cpuUse ?? 0));
  const cpuSubject = useSubject({ kind: 'gauge', name: 'producerCpu', host });
  const bufferSubject = useSubject({ kind: 'buffer', host });
  const size =
    valueBytes === undefined ? '' : valueBytes < 1000 ? `${valueBytes} B` : `${figureText(valueBytes / 1000)} kB`;
  const waits = (load?.bufferWaitShare ?? 0) >= WAITING;
  return (
    <>
      <p>{strings.records(size, isWide ? (topic ?? null) : null)}</p>
      <ProducerControls {...props} />
      {load === undefined ? null : (
        <>
          <div
            className={isFull ? 'client-gauge bad' : 'client-gauge'}
            data-subject={cpuSubject}
            data-gauge={`${host} producerCpu`}
          >
            <span>{strings.resources.producerCpu}</span>
            <GaugeBar parts={[{ kind: 'other', use: load.cpuUse }]} />
            <span className="gauge-value">{percentText(load.cpuUse)}</span>
          </div>
          <p className={waits || load.isThrottled ? 'held' : undefined} data-subject={bufferSubject}>
            {load.isThrottled
              ? strings.throttled
              : !waits
                ? strings.bufferUsed(percentText(load.bufferUse))
                : isWide
                  ? strings.sendWaits
                  : strings.bufferFull}
          </p>
        </>
      )}
    </>
  );
}

/** What the members of a group read together, from where, and how their lag develops. */
export function ReaderLoad({ hosts, isWide }: { readonly hosts: readonly string[]; readonly isWide: boolean }) {
  const strings = usePanelStrings().load;
  const members = usePlayground(
    useShallow(({ view }) => view.load?.consumers.filter(({ host }) => hosts.includes(host)) ?? []),
  );
  const isSlow = usePlayground((state) =>
    members.some(({ host, processingUse }) => isBottleneck(state, host, 'consumerProcessing', processingUse)),
  );
  if (members.length === 0) return null;
  const rate = byteRateText(members.reduce((sum, { bytesPerSecond }) => sum + bytesPerSecond, 0));
  const isThrottled = members.some((member) => member.isThrottled);
  const isFromDisk = members.some(({ readsFromDisk }) => readsFromDisk);
  const isReading = members.some(({ bytesPerSecond }) => bytesPerSecond > 0);
  const trend = (['rising', 'falling'] as const).find((one) => members.some(({ lagTrend }) => lagTrend === one));
  return (
    <>
      <p>
        {rate}
        {isWide && isReading && !isFromDisk ? ` ${strings.fromPageCache}` : ''}
      </p>
      {isThrottled || isFromDisk ? <p className="held">{isThrottled ? strings.throttled : strings.fromDisk}</p> : null}
      {trend === undefined && !isSlow ? null : (
        <p className={isSlow ? 'client-gauge bad' : undefined}>
          {trend === undefined ? strings.resources.consumerProcessing : strings.lagTrends[trend]}
        </p>
      )}
    </>
  );
}
