import { useEffect, useRef } from 'react';
import { formatFact, formatSubject } from '../../../projection/why/format-why.ts';
import type { WhyAnswer, WhyStep } from '../../../projection/why/why-view.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { NoWrapNames } from '../../components/NoWrapNames.tsx';
import { clockText } from '../../layout/timeline-layout.ts';
import { NarratedSentence } from '../../narrator/Narrator.tsx';
import { showEvent, showMessage } from './show-step.ts';

/** Shows an explanation as a chain of sentences from effect back to cause. Each links to its event and message. */
export function WhyPanel() {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const words = useStrings();
  const why = usePlayground((state) => state.why);
  const heading = useRef<HTMLHeadingElement>(null);
  const language = usePlayground((state) => state.preferences.language);
  const answer = why?.answer ?? null;
  useEffect(() => heading.current?.focus(), [why?.isAnswered]);
  if (why === null) return null;
  const close = (): void => playground.askWhy(null);
  return (
    <section
      className="why-panel"
      aria-label={words.why.label}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
    >
      <header>
        <Icon name="search" size={15} />
        <h2 ref={heading} tabIndex={-1}>
          {answer?.subject.type === 'event' ? <small>{words.why.label}</small> : null}
          {answer === null ? (
            words.why.label
          ) : (
            <NarratedSentence sentence={formatSubject(servers, language, answer.subject)} />
          )}
        </h2>
        <button type="button" className="btn icon ghost small" aria-label={words.why.close} onClick={close}>
          <Icon name="cross" size={13} />
        </button>
      </header>
      {answer === null ? null : <Losses answer={answer} />}
      {answer === null ? (
        <p className="empty">{why.isAnswered ? words.why.gone : words.why.looking}</p>
      ) : (
        <Answer answer={answer} />
      )}
      {why.isAnswered ? (
        <p className="why-moment">
          {answer === null ? null : <span>{words.why.at(clockText(answer.atUs, 'millis'))}</span>}
          <button type="button" className="link" onClick={() => playground.askWhy({ ...why.question })}>
            {words.why.again}
          </button>
        </p>
      ) : null}
    </section>
  );
}

/** Lets the user choose a loss to explain if a partition has had several. */
function Losses({ answer: { question, losses } }: { readonly answer: WhyAnswer }) {
  const { playground } = usePage();
  const words = useStrings();
  if (question.kind !== 'lost' || losses === undefined || losses.length < 2) return null;
  return (
    <div className="why-losses" role="group" aria-label={words.why.eachLoss}>
      <span>{words.why.eachLoss}</span>
      {losses.map(({ atUs, recordCount }, i) => (
        <button
          key={i}
          type="button"
          className="why-ask"
          aria-pressed={i + 1 === (question.nth ?? 1)}
          onClick={() => playground.askWhy({ ...question, nth: i + 1 })}
        >
          <span className="mono">{clockText(atUs, 'seconds')}</span> · {words.stage.lost(recordCount)}
        </button>
      ))}
    </div>
  );
}

function Answer({ answer }: { readonly answer: WhyAnswer }) {
  const words = useStrings();
  if (answer.steps.length === 0) return <p className="empty">{words.why.nothing}</p>;
  return (
    <ol className="why links">
      {answer.steps.map((step, i) => (
        <Step key={i} step={step} isLast={i === answer.steps.length - 1} />
      ))}
    </ol>
  );
}

function Step({ step, isLast }: { readonly step: WhyStep; readonly isLast: boolean }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const words = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const sentence = formatFact(servers, language, step.fact);
  const { event, message } = step;
  return (
    <li className={isLast ? 'now' : undefined}>
      <button
        type="button"
        className="why-step"
        title={words.why.showEvent}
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
          title={words.why.showMessage(message.api, message.from, message.to)}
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
