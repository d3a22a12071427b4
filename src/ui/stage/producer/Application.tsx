import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { shownSender } from '../../../app/store/shown-producer.ts';
import { partitionNumber } from '../../../projection/narration/format.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { processOnHost } from '../../../projection/lookup.ts';
import { sendDelayOf } from '../../../projection/producer/send-delay.ts';
import type { Failure, PlacementView, SenderInside } from '../../../projection/producer/sender-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { KeyedSendBox } from '../../messages/KeyedSendBox.tsx';
import { MachineButton, ProcessButton } from '../shared/CardParts.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';
import { Countdown } from './Countdown.tsx';

const MAX_KEY_CHARS = 10;

interface PartProps {
  readonly box: Rect | null;
  readonly host: string;
}

/** The code that calls send(). The user can take its place, except in a processor or a real client. */
export const Application = memo(function Application({
  box,
  host,
  isReal,
  blocked,
  failure,
}: PartProps & {
  readonly isReal: boolean;
  readonly blocked: SenderInside['blocked'];
  readonly failure: Failure | null;
}) {
  const { producer, stage } = usePanelStrings();
  const strings = producer.application;
  const topic = usePlayground(({ view }) => view.producers.find((row) => row.host === host)?.topic);
  const process = usePlayground(({ view }) => processOnHost(view, host));
  const delay = usePlayground(useShallow(({ view }) => sendDelayOf(view, host)));
  if (box === null) return null;
  return (
    <div className="producer-card producer-application" style={boxStyle(box)}>
      {topic === undefined ? (
        <p>{isReal ? strings.real : strings.processor}</p>
      ) : (
        <KeyedSendBox host={host} topic={topic} />
      )}
      {process !== null && process !== 'running' ? (
        <p className="bad">{stage.processes[process]}</p>
      ) : failure !== null ? (
        <p className="bad failed">
          {strings.failed(failure.recordCount)}
          <small>{failure.error.replace(/Exception$/, '').replaceAll('_', '_\u200B')}</small>
        </p>
      ) : delay !== null ? (
        delay.on === null ? null : (
          <p className="bad" data-delay={delay.on}>
            {strings.delayed[delay.on]}
            <small>{strings.shareOfTime(delay.percent)}</small>
          </p>
        )
      ) : blocked === null ? null : (
        <p className="bad" data-blocked={blocked.count}>
          <Countdown untilUs={blocked.untilUs} text={strings.blocks} />
          <small>{strings.blockedOn[blocked.on]}</small>
        </p>
      )}
    </div>
  );
});

/** Shows how the partition of the latest record was chosen. */
export const Partitioner = memo(function Partitioner({
  box,
  host,
  isReal,
  placement,
}: PartProps & { readonly isReal: boolean; readonly placement: PlacementView | null }) {
  const strings = usePanelStrings().producer.partitioner;
  const subject = useSubject({ kind: 'partitioner', host });
  if (box === null || isReal) return null;
  return (
    <div className="producer-card producer-partitioner" style={boxStyle(box)} data-subject={subject}>
      <h3>{strings.title}</h3>
      {placement === null ? (
        <p>{strings.idle}</p>
      ) : (
        <>
          <code className="key-hash">
            {placement.rule === 'hash' ? (
              <Hash placement={placement} />
            ) : (
              strings.rules[placement.rule === 'sticky' && placement.recordKey !== null ? 'ignored' : placement.rule]
            )}
          </code>
          <p>
            {placement.rule === 'sticky' ? strings.sticky : <Icon name="arrowRight" size={12} />} <b>{placement.key}</b>
          </p>
        </>
      )}
    </div>
  );
});

function Hash({ placement: { recordKey, partitionCount, key } }: { readonly placement: PlacementView }) {
  return (
    <>
      {`hash(${(recordKey?.length ?? 0) > MAX_KEY_CHARS ? 'key' : JSON.stringify(recordKey)})`}
      <br />
      {`mod ${partitionCount} = `}
      <b>{partitionNumber(key)}</b>
    </>
  );
}

export const ProcessName = memo(function ProcessName({ box, host }: PartProps) {
  const { name, process } = usePlayground(
    useShallow((state) => ({ name: shownSender(state)?.name ?? host, process: processOnHost(state.view, host) })),
  );
  const subject = useSubject({ kind: 'machine', host });
  if (box === null) return null;
  return (
    <div className="producer-name" style={boxStyle(box)}>
      <h2 data-subject={subject}>
        {process !== null && isDown({ process }) ? <Icon name="cross" size={13} /> : <i className="dot" />}
        <MachineButton host={host} name={name} />
      </h2>
      {process === null ? null : <ProcessButton machine={{ host, process }} name={name} ends="kill" />}
    </div>
  );
});
