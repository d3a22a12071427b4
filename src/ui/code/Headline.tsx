import { activityOf } from '../../app/code/activity.ts';
import { contentsOf, orderCount } from '../../app/code/findings.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { javaListing, orderIdOf } from '../../projection/application-code.ts';
import type { InstanceView } from '../../projection/applications-view.ts';
import type { View } from '../../projection/view.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { placesOf } from '../../app/code/exercise-places.ts';
import { javaTokens } from '../components/java-tokens.ts';
import { ReportLines } from '../narrator/ReportLines.tsx';
import { useCheckTexts, useExercise, useExerciseState } from './use-exercise.ts';
import { sceneOf, useFindings } from './use-findings.ts';
import { WhyFinding } from './WhyFinding.tsx';

const MAX_LARGE_LETTERS = 66;

/** States the most important finding, and what the application is doing or waiting for. */
export function Headline() {
  const strings = usePanelStrings().code;
  const texts = useCheckTexts();
  const { run } = useExercise();
  const [finding] = useFindings();
  const fault = useExerciseState(({ playedCase }) => playedCase?.fault);
  const isHurrying = usePlayground((state) => isTimeAdvancing(state) && state.baseSpeed > 1);
  const activity = usePlayground(({ view }) => {
    const instances = view.applications?.instances ?? [];
    // A command shows its effect one microsecond later, so crash marks move the clock a little.
    if (view.nowUs < run.openedUs + 1000 || instances.length === 0) return strings.results.notStarted;
    return instances.map((one) => activityText(view, one, strings)).join(' ');
  });
  const found = finding && `${texts.violation(finding)}${finding.isAllowed ? ` ${strings.results.allowed}` : ''}`;
  const headline = found ?? activity;
  const details = [
    ...(fault === undefined ? [] : [strings.results.playingCase(texts.fault(fault))]),
    ...(found === undefined ? [] : [activity]),
  ];
  return (
    <header
      className="code-headline"
      data-broken={finding?.isAllowed === false ? '' : undefined}
      data-long={headline.length > MAX_LARGE_LETTERS ? '' : undefined}
    >
      <ReportLines heading="h2" headline={headline} detail={details.join(' · ')} isQuiet={found === undefined} />
      {isHurrying ? (
        <span className="code-hurrying">
          <Icon name="hurry" size={14} />
          {strings.results.hurrying}
        </span>
      ) : null}
      {finding === undefined ? null : <WhyFinding finding={finding} />}
    </header>
  );
}

function activityText(view: View, instance: InstanceView, { results, orderNumber }: PanelDictionary['code']): string {
  const { host, startFailure, execution, spec } = instance;
  if (startFailure !== null) return results.cannotStart(host, startFailure);
  const activity = activityOf(view, instance);
  if (activity !== 'working' || execution === null) return results.activities[activity](host);
  const { order, tasks, line, isBlocked } = execution;
  if (order !== null) return results.handling(host, orderNumber(orderIdOf(order)));
  if (tasks.length > 0) return results.poolIsWorking(host);
  const method = javaTokens(javaListing(spec)[line - 1]?.text ?? '').find(({ kind }) => kind === 'call');
  return isBlocked && method !== undefined ? results.waitingIn(host, method.text) : results.activities.working(host);
}

/** Sums up the offsets and the output in one line, for a phone, where their cards are below the code. */
export function Summary() {
  const { code, stage } = usePanelStrings();
  const session = useExercise();
  const { inputTopic, outputTopics, tables } = placesOf(session.exercise);
  const findings = useFindings();
  const text = usePlayground((state) => {
    const scene = sceneOf(session, state);
    const instances = state.view.applications?.instances ?? [];
    const group = state.view.groups.find(({ groupId }) => groupId === instances[0]?.spec.group);
    const committed = group?.offsets.find(({ topic }) => topic === inputTopic)?.committedOffset ?? '–';
    const position = instances.flatMap(({ execution }) => execution?.positions ?? []).at(-1)?.offset ?? '–';
    const { lane } = stage.partitions;
    return [
      ...(inputTopic === null ? [] : [`${lane.committedOffset} ${committed}`, `${lane.position} ${position}`]),
      ...tables.map((table) => {
        const { stored } = contentsOf(scene, { table });
        return table === 'bills'
          ? code.results.billCount(stored.length, orderCount(stored, findings, { table }))
          : code.results.rowCount(table, stored.length);
      }),
      ...outputTopics.map((topic) => code.results.recordCount(topic, contentsOf(scene, { topic }).stored.length)),
    ].join(' · ');
  });
  return <p className="code-summary">{text}</p>;
}
