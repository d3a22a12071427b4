import { useCallback, useEffect, useRef, useState } from 'react';
import { formatFact, formatSubject } from '../../../projection/why/format-why.ts';
import type { WhyAnswer, WhyStep } from '../../../projection/why/why-view.ts';
import { usePage, usePanelStrings, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { NoWrapNames } from '../../components/NoWrapNames.tsx';
import { clockText } from '../../layout/timeline-layout.ts';
import { NarratedSentence } from '../../narrator/NarratedSentence.tsx';
import { BottleneckLink, LoadExplanation } from './LoadExplanation.tsx';
import { showEvent, showMessage } from './show-step.ts';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { useSampled } from '../../context/use-sampled.ts';
import { useLatestResult } from '../../logs/use-latest-result.ts';

/** Shows an explanation as a chain of sentences from effect back to cause. Each links to its event and message. */
export function WhyPanel() {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = usePanelStrings();
  const why = usePlayground((state) => state.why);
  const heading = useRef<HTMLHeadingElement>(null);
  const language = usePlayground((state) => state.preferences.language);
  const explanation = why?.answer ?? null;
  useEffect(() => heading.current?.focus(), [why?.isAnswered]);
  if (why === null) return null;
  const isOfLoad = why.question.kind === 'bottleneck';
  const close = (): void => playground.requestExplanation(null);
  return (
    <section
      className="why-panel"
      aria-label={strings.why.label}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
    >
      <header>
        <Icon name="search" size={15} />
        <h2 ref={heading} tabIndex={-1}>
          {explanation?.subject.type === 'event' ? <small>{strings.why.label}</small> : null}
          {isOfLoad ? (
            strings.load.details.why
          ) : explanation === null ? (
            strings.why.label
          ) : (
            <NarratedSentence sentence={formatSubject(servers, language, explanation.subject)} />
          )}
        </h2>
        <button type="button" className="btn icon ghost small" aria-label={strings.why.close} onClick={close}>
          <Icon name="cross" size={13} />
        </button>
      </header>
      {explanation === null ? null : <Losses answer={explanation} />}
      {isOfLoad ? (
        <LoadExplanation />
      ) : explanation === null ? (
        <p className="empty">{why.isAnswered ? strings.why.gone : strings.why.looking}</p>
      ) : (
        <Answer answer={explanation} />
      )}
      {why.question.kind === 'machine' ? <BottleneckLink host={why.question.host} /> : null}
      {why.isAnswered && !isOfLoad ? (
        <p className="why-moment">
          {explanation === null ? null : <span>{strings.why.at(clockText(explanation.atUs, 'millis'))}</span>}
          <button type="button" className="link" onClick={() => playground.requestExplanation({ ...why.question })}>
            {strings.why.again}
          </button>
        </p>
      ) : null}
    </section>
  );
}

/** Explains a partition's high watermark. While time advances, it is refreshed only when the metadata changes. */
export function HighWatermarkReason({ partition }: { readonly partition: PartitionView }) {
  const { session } = usePage().playground;
  const strings = useStrings();
  const [refreshCount, setRefreshCount] = useState(0);
  const pausedUs = useSampled((state) => (isTimeAdvancing(state) ? null : state.view.nowUs));
  const explanation = useLatestResult(
    useCallback(() => session.requestExplanation({ kind: 'highWatermark', key: partition.key }), [session, partition]),
    `${pausedUs} ${refreshCount}`,
  );
  if (explanation === null) return <p className="empty">{strings.why.looking}</p>;
  return (
    <div className="sec">
      <Answer answer={explanation} />
      <p className="why-moment">
        <span>{strings.why.at(clockText(explanation.atUs, 'millis'))}</span>
        <button type="button" className="link" onClick={() => setRefreshCount(refreshCount + 1)}>
          {strings.why.again}
        </button>
      </p>
    </div>
  );
}

/** Lets the user choose a loss to explain if a partition has had several. */
function Losses({ answer: { question, losses } }: { readonly answer: WhyAnswer }) {
  const { playground } = usePage();
  const strings = useStrings();
  if (question.kind !== 'lost' || losses === undefined || losses.length < 2) return null;
  return (
    <div className="why-losses" role="group" aria-label={strings.why.eachLoss}>
      <span>{strings.why.eachLoss}</span>
      {losses.map(({ atUs, recordCount }, i) => (
        <button
          key={i}
          type="button"
          className="why-ask"
          aria-pressed={i + 1 === (question.nth ?? 1)}
          onClick={() => playground.requestExplanation({ ...question, nth: i + 1 })}
        >
          <span className="mono">{clockText(atUs, 'seconds')}</span> · {strings.stage.lost(recordCount)}
        </button>
      ))}
    </div>
  );
}

function Answer({ answer: explanation }: { readonly answer: WhyAnswer }) {
  const strings = useStrings();
  if (explanation.steps.length === 0) return <p className="empty">{strings.why.nothing}</p>;
  return (
    <ol className="why links">
      {explanation.steps.map((step, i) => (
        <Step key={i} step={step} isLast={i === explanation.steps.length - 1} />
      ))}
    </ol>
  );
}

function Step({ step, isLast }: { readonly step: WhyStep; readonly isLast: boolean }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const sentence = formatFact(servers, language, step.fact);
  const { event, message } = step;
  return (
    <li className={isLast ? 'now' : undefined}>
      <button
        type="button"
        className="why-step"
        title={strings.why.showEvent}
        onClick={() => showEvent(playground, step)}
      >
        <span>
          <NarratedSentence sentence={sentence} />
        </span>
        {event === null ? null : <span className="mono">{clockText(event.atUs, 'millis')}</span>}
      </button>
      {message === null ? null : (
        <button
          type="button"
          className="why-message"
          title={strings.why.showMessage(message.api, message.from, message.to)}
          onClick={() => showMessage(playground, message)}
        >
          <Icon name="next" size={10} />
          {message.kind === 'zk' ? message.label : message.api}{' '}
          <span>
            <NoWrapNames text={`${message.from} → ${message.to}`} />
          </span>
        </button>
      )}
    </li>
  );
}
