import { useRef } from 'react';
import '../../theme/plain-log.css';
import { focusKey, isTaught } from '../../../app/store/selectors.ts';
import { watchOf } from '../../../projection/lanes/lane.ts';
import { topicSectionsOf } from '../../../projection/lanes/topic-sections.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useLaneRecords } from '../partitions/use-lane-records.ts';
import { LogCard } from './LogCard.tsx';
import { LogConsumer, LogProducer, NewTopicForm } from './LogClients.tsx';
import { LogLinks } from './LogLinks.tsx';

/** Draws each partition as a plain log between its producer and its consumer, for the first lessons. */
export function LogStage() {
  const { stage } = useStrings();
  const area = useRef<HTMLDivElement>(null);
  const view = usePlayground((state) => state.view);
  const revealed = usePlayground(({ uiState }) => uiState.revealed);
  const hasTopics = usePlayground((state) => isTaught(state, 'topic'));
  const sections = view.topics.flatMap(({ topic, internal }) => (internal ? [] : topicSectionsOf(view, topic, null)));
  const lanes = sections.flatMap((section) => section.lanes);
  useLaneRecords(
    usePlayground(focusKey),
    lanes.flatMap((lane) => watchOf(lane, null)),
  );
  const producer = revealed?.producers === true && lanes.length === 1 ? view.producers[0] : undefined;
  const reader = revealed?.consumers === true ? sections[0]?.readers[0] : undefined;
  const form = lanes.length > 1 ? 'several' : view.consumers.length > 0 ? 'single' : 'alone';
  return (
    <section className="plain-stage" data-drawing aria-label={stage.label}>
      <div ref={area} className="plain-area" data-form={form}>
        {revealed?.dialogs.includes('createTopic') === true ? <NewTopicForm /> : null}
        {producer === undefined ? null : <LogProducer producer={producer} />}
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
        {reader === undefined ? null : <LogConsumer reader={reader} />}
        <LogLinks area={area} />
      </div>
    </section>
  );
}
