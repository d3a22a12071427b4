import { useState } from 'react';
import { FULL } from '../../../projection/load/bottleneck.ts';
import { byteRateText, figureText, percentText } from '../../../projection/load/figure-text.ts';
import type { GaugeId } from '../../../projection/load/finding.ts';
import { BROKER_RESOURCES, type BrokerLoadView, type BrokerResource } from '../../../projection/load-view.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { GaugeBar } from './GaugeBar.tsx';
import { Remedies } from './Remedies.tsx';
import { isBottleneck } from './shown-bottleneck.ts';

interface GaugeDetailsProps {
  readonly gauge: GaugeId;
  /** Whether the broker's other gauges are listed too, because the stage has no room for them. */
  readonly listsAll: boolean;
  readonly onAct: () => void;
}

/** Says what a resource is busy with, and which of Kafka's metrics shows that. */
export function GaugeDetails({ gauge: { host, resource: first }, listsAll, onAct }: GaugeDetailsProps) {
  const strings = usePanelStrings().load;
  const [chosen, setChosen] = useState<BrokerResource | null>(null);
  const resource = chosen ?? first;
  const broker = usePlayground(({ view }) => view.load?.brokers.find((one) => one.host === host));
  const isFull = usePlayground((state) => isBottleneck(state, host, resource, broker?.gauges[resource].use ?? 0));
  const isSteady = usePlayground(({ view }) => view.load?.isSteady === true);
  if (broker === undefined) return <p>{strings.notMeasured}</p>;
  return (
    <>
      {(listsAll ? BROKER_RESOURCES : []).map((one) => (
        <button
          key={one}
          type="button"
          className="gauge-choice"
          aria-pressed={one === resource}
          onClick={() => setChosen(one)}
        >
          <span>{strings.resources[one]}</span>
          <GaugeBar parts={broker.gauges[one].parts} />
          <span>{percentText(broker.gauges[one].use)}</span>
        </button>
      ))}
      <GaugeTable broker={broker} resource={resource} isFull={isFull} />
      {isSteady && !isFull && broker.gauges[resource].use >= FULL ? <p>{strings.details.notLimiting}</p> : null}
      <p>{strings.details.metrics[resource]}</p>
      {isFull ? <Remedies onAct={onAct} /> : null}
    </>
  );
}

interface GaugeTableProps {
  readonly broker: BrokerLoadView;
  readonly resource: BrokerResource;
  readonly isFull: boolean;
}

export function GaugeTable({ broker, resource, isFull }: GaugeTableProps) {
  const { load: strings, stage } = usePanelStrings();
  const capacity = usePlayground(({ view }) => view.run.hardware?.networkBytesPerSecond);
  const textOf = (use: number): string =>
    resource.startsWith('network') && capacity !== undefined ? byteRateText(use * capacity) : percentText(use);
  return (
    <table className="gauge-table">
      <thead>
        <tr>
          <th scope="col">
            {stage.broker(broker.brokerId)} · {strings.resources[resource]}
          </th>
          <td className={isFull ? 'bad' : undefined}>{textOf(broker.gauges[resource].use)}</td>
        </tr>
      </thead>
      <tbody>
        {rowsOf(broker, resource, strings, textOf).map(([name, value]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function rowsOf(
  { gauges, requestsPerSecond }: BrokerLoadView,
  resource: BrokerResource,
  { details, shortPerSecond }: PanelDictionary['load'],
  textOf: (use: number) => string,
): readonly (readonly [name: string, value: string])[] {
  return gauges[resource].parts.flatMap(({ kind, use, peers }): (readonly [string, string])[] => {
    switch (kind) {
      case 'requests':
        return (['produce', 'followerFetch', 'consumerFetch', 'other'] as const)
          .filter((name) => requestsPerSecond[name] > 0.01)
          .map((name) => [details.requests[name], shortPerSecond(figureText(requestsPerSecond[name]))]);
      case 'followers':
        return [
          [
            resource === 'networkIn' ? details.parts.followersIn : details.parts.followersOut(peers.length),
            textOf(use),
          ],
        ];
      case 'consumers':
        return [[details.parts.consumers(peers), textOf(use)]];
      default:
        return [[details.parts[kind], textOf(use)]];
    }
  });
}
