import { useState } from 'react';
import { diagnosisOf } from '../../../projection/diagnosis/diagnose.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import { MessagesInFlight } from '../DetailsPanel.tsx';
import { ExternalDetails } from '../ExternalDetails.tsx';
import { InvariantsFold } from '../Invariants.tsx';
import { LegacyBehaviours } from '../LegacyBehaviours.tsx';
import { DeletionNotice } from '../lens/DeletionNotice.tsx';
import { RackSpread } from '../lens/RackSpread.tsx';
import { ScenarioText } from './PartitionPanel.tsx';
import { DialogButton, Fold, SubjectLink, Table } from '../../subject/OverviewParts.tsx';
import { partitionsOf } from '../../subject/subjects.ts';

/** Lists the cluster's brokers and topics, with its invariants, legacy behaviours and real clients. */
export function ClusterOverview() {
  const { inspector, stage, panel } = usePanelStrings();
  const { brokers, topics, partitions, externals } = useSampled(({ view }) => view);
  const brokerRows = brokers.map(({ host, brokerId, process }) => ({
    id: host,
    cells: [
      <SubjectLink key="name" to={{ kind: 'machine', host }}>
        {stage.broker(brokerId)}
      </SubjectLink>,
      stage.processes[process],
      partitions.filter(({ leader }) => leader === brokerId).length,
      partitions.filter(({ replicas }) => replicas.includes(brokerId)).length,
    ],
  }));
  const topicRows = topics
    .toSorted((a, b) => Number(a.internal) - Number(b.internal))
    .map(({ topic, partitionCount }) => ({
      id: topic,
      cells: [
        <SubjectLink key="name" to={{ kind: 'topic', topic }}>
          {topic}
        </SubjectLink>,
        partitionCount,
      ],
    }));
  return (
    <div className="stack">
      <section className="sec">
        <Table
          columns={[inspector.kinds.broker, inspector.process, inspector.leaders, inspector.replicas]}
          firstNumber={2}
          rows={brokerRows}
        />
        {topics.some(({ internal }) => internal) ? <p className="note">{inspector.withInternal}</p> : null}
        {topics.length === 0 ? (
          <p className="note">{panel.noPartition}</p>
        ) : (
          <Table columns={[inspector.kinds.topic, inspector.partitions]} firstNumber={1} rows={topicRows} />
        )}
        <div className="actions">
          <DialogButton dialog="createTopic" of={null} does="admin">
            {inspector.addTopic}
          </DialogButton>
          <DialogButton dialog="addProducer" of={null} does="clients">
            {inspector.addProducer}
          </DialogButton>
        </div>
      </section>
      <LegacyBehaviours />
      <InvariantsFold />
      {externals.length === 0 ? null : (
        <Fold title={inspector.realClients}>
          {externals.map((client) => (
            <ExternalDetails key={client.host} client={client} />
          ))}
        </Fold>
      )}
      <Fold title={inspector.messages} section="messages">
        <MessagesInFlight />
      </Fold>
      <ScenarioText />
    </div>
  );
}

const PAGE_ROWS = 50;

/** Lists a topic's partitions as the controller sees them. */
export function TopicOverview({ topic }: { readonly topic: string }) {
  const { inspector, panel, operator, stage } = usePanelStrings();
  const subject = { kind: 'topic', topic } as const;
  const partitions = partitionsOf({ partitions: usePlayground(({ view }) => view.partitions) }, subject);
  const [max, setMax] = useState(PAGE_ROWS);
  const shown = partitions.slice(0, max);
  const unavailable = usePlayground(({ view }) =>
    shown.map((partition) => (diagnosisOf(partition, view).kind === 'unavailable' ? 'x' : '-')).join(''),
  );
  const rows = shown.map(({ key, leader, replicas, isr }, i) => ({
    id: key,
    cells: [
      <SubjectLink key="name" to={{ kind: 'partition', key }}>
        {key}
      </SubjectLink>,
      <>
        {leader === null || leader < 0 ? '–' : leader}
        {unavailable[i] === 'x' ? <b className="bad"> {inspector.unavailable}</b> : null}
      </>,
      replicas.join(', '),
      <span key="isr" className={isr.length < replicas.length ? 'bad' : undefined}>
        {isr.toSorted((a, b) => a - b).join(', ') || '–'}
      </span>,
    ],
  }));
  return (
    <div className="stack">
      <DeletionNotice topic={topic} />
      <section className="sec">
        <Table columns={[inspector.kinds.partition, panel.leader, inspector.replicas, panel.isr]} rows={rows} />
        {partitions.length > max ? (
          <button type="button" className="link" onClick={() => setMax(max + PAGE_ROWS)}>
            {stage.more(partitions.length - max)}
          </button>
        ) : null}
        <div className="actions">
          <DialogButton dialog="topicSettings" of={subject} does="admin">
            {panel.topicSettings}
          </DialogButton>
          <DialogButton dialog="addPartitions" of={subject} does="admin">
            {operator.addPartitions}
          </DialogButton>
        </div>
      </section>
      <RackSpread topic={topic} />
    </div>
  );
}
