import { useRef, type ReactNode } from 'react';
import '../../theme/plain-log.css';
import { focusKey, isTaught } from '../../../app/store/selectors.ts';
import { watchOf } from '../../../projection/lanes/lane.ts';
import { topicSectionsOf } from '../../../projection/lanes/topic-sections.ts';
import { usePanelStrings, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useLaneRecords } from '../partitions/use-lane-records.ts';
import { LessonMarks } from '../shared/CardParts.tsx';
import { LogCard } from './LogCard.tsx';
import { LogConsumer, LogProducer, NewTopicForm, SentRecords } from './LogClients.tsx';
import { LogLinks } from './LogLinks.tsx';

/** Draws each partition as a plain log between its producer and its consumer, for the first lessons. */
export function LogStage() {
  const { stage } = useStrings();
  const area = useRef<HTMLDivElement>(null);
  const view = usePlayground((state) => state.view);
  const revealed = usePlayground(({ uiState }) => uiState.revealed);
  const hasTopics = usePlayground((state) => isTaught(state, 'topic'));
  const hasKeys = usePlayground((state) => isTaught(state, 'key'));
  const sections = view.topics.flatMap(({ topic, internal }) => (internal ? [] : topicSectionsOf(view, topic, null)));
  const lanes = sections.flatMap((section) => section.lanes);
  useLaneRecords(
    usePlayground(focusKey),
    lanes.flatMap((lane) => watchOf(lane, null)),
  );
  const producer = revealed?.producers === true && (lanes.length === 1 || hasKeys) ? view.producers[0] : undefined;
  const reader = revealed?.consumers === true ? sections[0]?.readers[0] : undefined;
  const form = lanes.length > 1 ? 'several' : view.consumers.length > 0 ? 'single' : 'alone';
  return (
    <section className="plain-stage" data-drawing aria-label={stage.label}>
      <div ref={area} className="plain-area" data-form={form}>
        {revealed?.dialogs.includes('createTopic') === true ? <NewTopicForm /> : null}
        {producer === undefined ? null : form === 'several' ? (
          <SentRecords producer={producer} />
        ) : (
          <LogProducer producer={producer} />
        )}
        <OnlyBroker>
          <div className="plain-topics">
            {sections.map(({ topic, lanes: logs }) => (
              <div key={topic} className="plain-topic">
                {hasTopics ? (
                  <p>
                    {stage.simple.topic} <b>{topic}</b>
                  </p>
                ) : null}
                {logs.map((lane) => (
                  <LogCard key={lane.key} lane={lane} slotWidth={form === 'alone' ? 130 : 84} />
                ))}
              </div>
            ))}
          </div>
        </OnlyBroker>
        {reader === undefined ? null : <LogConsumer reader={reader} />}
        <LogLinks area={area} />
      </div>
    </section>
  );
}

/** Draws a cluster's only broker, and the cluster, around its logs. With several brokers, each log names its own. */
function OnlyBroker({ children }: { readonly children: ReactNode }) {
  const { stage, plainLog } = usePanelStrings();
  const broker = usePlayground((state) =>
    isTaught(state, 'broker') && state.view.brokers.length === 1 ? state.view.brokers[0] : undefined,
  );
  if (broker === undefined) return children;
  return (
    <section className="plain-cluster" aria-label={plainLog.cluster}>
      <h2>{plainLog.cluster}</h2>
      <section className="plain-broker" aria-label={stage.broker(broker.brokerId)}>
        <LessonMarks isAt={(target) => target.kind === 'machine' && target.host === broker.host} />
        <h2>{stage.broker(broker.brokerId)}</h2>
        {children}
      </section>
    </section>
  );
}
