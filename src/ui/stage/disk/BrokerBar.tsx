import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { brokerByHost, focusPartition } from '../../../app/store/selectors.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { replicaOn } from '../../../projection/lookup.ts';
import type { BrokerView } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { useGuard } from '../../components/use-guard.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { brokerAppearanceInCluster } from '../shared/appearance.ts';
import { useBrokerFault } from '../shared/broker-chips.ts';
import { LessonMarks, MachineButton, ProcessButton } from '../shared/CardParts.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';
import { roleChipOf } from '../simple/replica-role.ts';
import { shownStatusOf } from '../simple/shown-status.ts';
import type { DiskScene } from './disk-scene.ts';

/** The broker's process, with its role and the two ways to end it. */
export function BrokerBar({ scene, children }: { readonly scene: DiskScene; readonly children: ReactNode }) {
  const broker = usePlayground(({ view }) => brokerByHost(view, scene.host));
  const { stage, disk } = usePanelStrings();
  const guard = useGuard();
  const send = useSend();
  const subject = useSubject({ kind: 'machine', host: scene.host });
  if (broker === null) return null;
  const name = stage.broker(broker.brokerId);
  return (
    <header
      className={isDown(broker) ? 'disk-card disk-bar gone' : 'disk-card disk-bar'}
      style={boxStyle(scene.frame.bar)}
      data-subject={subject}
    >
      <LessonMarks isAt={(target) => 'host' in target && target.host === scene.host} />
      <h2>
        {isDown(broker) ? <Icon name="cross" size={13} /> : <i className="dot" />}
        <MachineButton host={broker.host} name={name} />
      </h2>
      <Status broker={broker} />
      <ProcessButton machine={broker} name={name} ends="kill" />
      {broker.process === 'off' ? null : (
        <button
          type="button"
          className="btn process-button"
          aria-label={stage.simple.actionOn(disk.powerOff, name)}
          {...guard('power')}
          onClick={() => send([{ type: 'powerOff', machine: broker.host }])}
        >
          {disk.powerOff}
        </button>
      )}
      {children}
    </header>
  );
}

/** A fault takes the place of the role. */
function Status({ broker }: { readonly broker: BrokerView }) {
  const { stage } = usePanelStrings();
  const fault = useBrokerFault(
    broker,
    usePlayground(({ view }) => brokerAppearanceInCluster(broker, view)),
  );
  const role = usePlayground(
    useShallow((state) => {
      const partition = focusPartition(state);
      const hasReplica = partition !== null && replicaOn(broker, partition.key) !== undefined;
      return hasReplica ? roleChipOf(shownStatusOf(state, partition, broker)) : null;
    }),
  );
  const text = isDown(broker) ? stage.processes[broker.process] : fault;
  return (
    <p className="disk-status">
      {text !== undefined ? (
        <b title={fault}>{text}</b>
      ) : role === null ? null : (
        <span className={`role-chip ${role.style}`}>
          <Icon name={role.icon} size={12} />
          {stage.simple.roles[role.name]}
        </span>
      )}
    </p>
  );
}
