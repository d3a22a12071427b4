import { memo } from 'react';
import type { ProducerIdentity, SenderView } from '../../../projection/producer/sender-view.ts';
import type { SenderConfigs } from '../../../projection/sender-configs-view.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';
import { ConfigChip } from './ConfigChip.tsx';
import type { SettingName } from './producer-settings.ts';
import type { ProducerFrame } from './producer-frame.ts';

interface ColumnHeadsProps {
  readonly frame: ProducerFrame;
  readonly host: string;
  readonly configs: SenderConfigs | null;
  readonly identity: ProducerIdentity | null;
  readonly fatalError: string | null;
  readonly otherRequests: SenderView['otherRequests'];
}

/** Names each column, and shows the configs that act in it. */
export const ColumnHeads = memo(function ColumnHeads({
  frame,
  host,
  configs,
  identity,
  fatalError,
  otherRequests,
}: ColumnHeadsProps) {
  const { heads, lanes } = usePanelStrings().producer;
  const subject = useSubject({ kind: 'producerEpoch', host });
  const chips = (names: readonly SettingName[]) =>
    configs === null || !frame.hasConfigs
      ? null
      : names.map((name) => (
          <ConfigChip key={name} name={name} host={host} configs={configs} isShort={frame.form !== 'wide'} />
        ));
  const head = (box: Rect | null, title: string, names: readonly SettingName[]) =>
    box && (
      <div
        className="producer-head"
        style={boxStyle(box)}
        data-records={box === frame.lanesHead ? otherRequests.recordCount : undefined}
      >
        <h3>{title}</h3>
        {chips(names)}
      </div>
    );
  return (
    <>
      {head(frame.applicationHead, heads.application, configs?.recordsPerSecond === null ? [] : ['rate'])}
      {head(frame.rowsHead, configs === null ? heads.sent : heads.batches, [
        'batch.size',
        'linger.ms',
        'compression.type',
      ])}
      {head(
        frame.lanesHead,
        heads.requests + (otherRequests.count === 0 ? '' : ` ${lanes.others(otherRequests.count)}`),
        ['max.in.flight.requests.per.connection', 'acks'],
      )}
      {frame.lanesFoot === null ? null : (
        <div className="producer-identity" style={boxStyle(frame.lanesFoot)}>
          {fatalError === null ? chips(['enable.idempotence']) : <b className="bad">{fatalError}</b>}
          {identity === null ? null : (
            <p data-subject={subject}>
              <span>{lanes.producerId(identity.producerId)}</span> <span>{lanes.epoch(identity.producerEpoch)}</span>
            </p>
          )}
        </div>
      )}
    </>
  );
});
