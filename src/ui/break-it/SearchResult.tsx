import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useBreakItState, useOpenRun } from './use-break-it.ts';
import { AcceptedChanges, SuggestedFix } from './Fixes.tsx';
import { StoryboardCards } from './StoryboardCards.tsx';
import { useStrings, usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { isRunning, type SearchStatus } from '../../app/break-it/run-search.ts';
import { describeViolation } from '../../scenario/claims/describe-guarantee.ts';
import type { IconName } from '../components/icons.ts';
import { Icon } from '../components/Icon.tsx';
import type { Counterexample } from '../../simulation/counterexample.ts';
import { searchVerdict } from '../../simulation/search-verdict.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { runOfCounterexample } from '../../app/break-it/break-it.ts';
import { showNotice } from '../components/notices.ts';
import { pageAddress } from '../interactions/page-address.ts';
import { copyText } from '../interactions/copy-text.ts';
import { SearchFailure, Settings } from './ResultParts.tsx';

/** Shows the counterexample, or else what is being searched and why there is no counterexample. */
export function SearchResult() {
  const result = useBreakItState((state) => state.status?.result ?? null);
  const isDone = useBreakItState((state) => state.status?.phase === 'done');
  const area = useRef<HTMLDivElement>(null);
  // In the phone layout, the result is below the options.
  useEffect(() => {
    if (isDone) area.current?.scrollIntoView({ block: 'start' });
  }, [isDone]);
  return (
    <div ref={area} className="break-result">
      <div className="break-head">
        <div aria-live="polite">{result === null ? <Summary /> : <Headline result={result} />}</div>
        {result === null ? null : <ResultActions counterexample={result.counterexample} />}
      </div>
      <AcceptedChanges />
      {result !== null && isDone && result.counterexample.engineBug === null ? <SuggestedFix /> : null}
      {result === null ? null : (
        <StoryboardCards storyboard={result.storyboard} violation={result.counterexample.violation} />
      )}
      <SearchedTopics />
      <SearchFailure />
    </div>
  );
}

/** Returns the verdict of a search that has ended or was cancelled, or null if there is no such search. */
function verdictOf(scenario: Scenario | null, status: SearchStatus | null): ReturnType<typeof searchVerdict> | null {
  if (scenario === null || status === null || isRunning(status)) return null;
  const { topics, triedCount, failure, error } = status;
  if (topics === null || error !== null) return null;
  return searchVerdict({ scenario, topics, triedCount, failedSeeds: failure === null ? [] : [failure.seed] });
}

function Summary() {
  const strings = usePanelStrings().breakIt;
  const { controlPlane } = useStrings();
  const { manageRun } = usePage().playground.session.can;
  const language = usePlayground((state) => state.preferences.language);
  const scenario = useBreakItState((state) => state.scenario);
  const guarantee = useBreakItState((state) => state.guarantee);
  const status = useBreakItState((state) => state.status);
  const phase = status !== null && isRunning(status) ? status.phase : null;
  const verdict = verdictOf(scenario, status);
  const [held] = verdict?.outcome === 'passed' ? verdict.checked : [];
  const gaps = verdict?.outcome === 'inconclusive' ? verdict.unchecked : [];
  const brokerCount =
    (scenario?.cluster.brokers.length ?? 0) +
    (scenario?.commands.filter(({ command }) => command.type === 'addBroker').length ?? 0);
  const texts = (): readonly [heading: string, explanation: string] => {
    if (held !== undefined)
      return [
        strings.held(held.scheduleCount),
        `${strings.guarantee}: ${strings.guarantees[guarantee]}. ${strings.notAProof}`,
      ];
    const reasons = gaps.map((gap) => (gap.kind === 'input' ? strings.gaps.input : strings.gaps.names(gap.names)));
    if (reasons.length > 0) return [strings.notAllSearched, reasons.join(' ')];
    return [
      strings.questions[guarantee],
      `${phase === null ? strings.howTo : strings.phases[phase]} ${strings.shownHere}`,
    ];
  };
  const [heading, explanation] = texts();
  return (
    <>
      {held === undefined ? null : (
        <Badges>
          <Badge tone="good" icon="shield" text={strings.noViolation} />
        </Badges>
      )}
      {gaps.length === 0 ? null : (
        <Badges>
          <Badge tone="plain" icon="info" text={strings.noVerdict} />
        </Badges>
      )}
      <h2>{heading}</h2>
      {scenario === null ? null : (
        <p className="break-lead">
          {strings.cluster(scenario.title[language], brokerCount, controlPlane.versions[scenario.cluster.mode])}
        </p>
      )}
      <Settings />
      <p>{explanation}</p>
      {manageRun ? null : <p>{strings.served}</p>}
    </>
  );
}

function Headline({
  result: { counterexample, storyboard },
}: {
  readonly result: NonNullable<SearchStatus['result']>;
}) {
  const strings = usePanelStrings().breakIt;
  const language = usePlayground((state) => state.preferences.language);
  const originalCount = useBreakItState((state) => state.status?.failure?.stepCount ?? 0);
  const { violation, engineBug } = counterexample;
  const { frames, settings } = storyboard;
  const facts = [
    strings.settings(settings.brokers, settings.replicationFactor, settings.minIsr),
    ...settings.acks.map((acks) => `acks=${acks === -1 ? 'all' : acks}`),
  ].join(', ');
  return (
    <>
      <Badges>
        <Badge tone="bad" icon="warning" text={strings.found} />
        {engineBug === null ? (
          <Badge tone="plain" icon="gear" text={strings.allowed} />
        ) : (
          <Badge tone="bad" icon="shieldBroken" text={strings.engineBug} />
        )}
      </Badges>
      <h2>
        {strings.headlines[
          'outcome' in violation
            ? violation.output === null
              ? violation.outcome
              : (`${violation.outcome}Output` as const)
            : violation.offset < 0
              ? 'neverArrived'
              : violation.guarantee
        ](frames.length)}
      </h2>
      <p className="break-lead">
        {originalCount > frames.length ? `${strings.shrunkFrom(originalCount)} · ${facts}` : facts}
      </p>
      <p>{describeViolation(violation, language)}.</p>
      {engineBug === null ? null : (
        <p>
          {strings.engineBugNote}{' '}
          <span className="mono" lang="en">
            {engineBug}
          </span>
        </p>
      )}
    </>
  );
}

function Badges({ children }: { readonly children: ReactNode }) {
  return <div className="break-badges">{children}</div>;
}

function Badge({
  tone,
  icon,
  text,
}: {
  readonly tone: 'good' | 'bad' | 'plain';
  readonly icon: IconName;
  readonly text: string;
}) {
  return (
    <span className={`break-badge ${tone}`}>
      <Icon name={icon} size={14} />
      {text}
    </span>
  );
}

function ResultActions({ counterexample }: { readonly counterexample: Counterexample }) {
  const strings = usePanelStrings().breakIt;
  const openRun = useOpenRun();
  const [uncopied, setUncopied] = useState<{ readonly of: Counterexample; readonly link: string } | null>(null);
  const share = async (): Promise<void> => {
    const encoded = encodeLink(runOfCounterexample(counterexample));
    if (!encoded.ok) return showNotice({ kind: 'refused', text: encoded.reason });
    const link = pageAddress() + encoded.link;
    if (await copyText(link)) showNotice({ kind: 'done', text: strings.copied });
    else setUncopied({ of: counterexample, link });
  };
  return (
    <>
      <div className="break-actions">
        <button type="button" className="btn" onClick={() => void share()}>
          <Icon name="share" size={16} />
          {strings.share}
        </button>
        <button type="button" className="btn pri" onClick={() => openRun(runOfCounterexample(counterexample))}>
          <Icon name="play" size={16} />
          {strings.play}
        </button>
      </div>
      {uncopied?.of === counterexample ? (
        <label className="field break-link">
          <span role="status">{strings.copyYourself}</span>
          <input readOnly value={uncopied.link} onFocus={(event) => event.currentTarget.select()} />
        </label>
      ) : null}
    </>
  );
}

/** Lists the topics that the result applies to, and those that it does not. */
function SearchedTopics() {
  const strings = usePanelStrings().breakIt.topics;
  const topics = useBreakItState((state) => state.status?.topics ?? null);
  const guarantee = useBreakItState((state) => state.guarantee);
  const hasResult = useBreakItState((state) => state.status?.result !== null);
  if (topics === null) return null;
  const { searched, withDefaultProducer, similar, unacknowledged } = topics;
  return (
    <section className="break-card break-topics">
      <p>{strings.searched(searched)}</p>
      {hasResult ? <Settings /> : null}
      {topics.groups === undefined ? null : (
        <p>
          {strings.groups(topics.groups)} {guarantee === 'processed-exactly-once' ? strings.onlyProcessors : ''}
        </p>
      )}
      {withDefaultProducer.length === 0 ? null : <p>{strings.withDefaultProducer(withDefaultProducer)}</p>}
      {similar.length === 0 ? null : <p>{strings.similar(similar.length)}</p>}
      {unacknowledged.length === 0 ? null : <p>{strings.unacknowledged(unacknowledged)}</p>}
      {topics.idleGroups === undefined ? null : <p>{strings.idleGroups(topics.idleGroups)}</p>}
    </section>
  );
}
