import { useEffect, useMemo, useRef } from 'react';
import { NEWEST_RECORDS, type LaneWatch } from '../../projection/focus/lanes-view.ts';
import { laneOf } from '../../projection/lanes/lane.ts';
import { usePage } from '../context/playground-context.tsx';
import { CheckCard } from './CheckCard.tsx';
import { placesOf } from '../../app/code/exercise-places.ts';
import { MemoryCard, TableCard } from './TableCard.tsx';
import { TopicCard, type ShownLane } from './TopicCard.tsx';
import { useDerived, useExercise, useExerciseState } from './use-exercise.ts';
import { useFindings } from './use-findings.ts';

/** Only this many offsets of a log are read from its start. No order counts as missing from a longer one. */
const MAX_READ_OFFSETS = 400;

/** Shows the exercise's topics, its tables, what the application has in memory, and the check. */
export function ResultCards() {
  const { exercise } = useExercise();
  const { inputTopic, outputTopics, tables, hasPool } = useMemo(() => placesOf(exercise), [exercise]);
  const findings = useFindings();
  const lanes = useDerived(({ view }) =>
    [inputTopic, ...outputTopics].flatMap((topic) =>
      view.partitions.filter((one) => one.topic === topic).map((one) => laneOf(view, one)),
    ),
  );
  useWholeLogs(lanes);
  const cards = useRef<HTMLDivElement>(null);
  const playedCase = useExerciseState((state) => state.playedCase);
  const isRestarting = useExerciseState((state) => state.isRestarting);
  useEffect(() => {
    // A case is played from the report, which may have scrolled the topics, or on a phone the code, out of view.
    if (playedCase === null || !isRestarting) return;
    const phoneStart = cards.current?.parentElement?.querySelector('.code-editor');
    if (phoneStart) phoneStart.scrollIntoView();
    else cards.current?.scrollTo({ top: 0 });
  }, [playedCase, isRestarting]);
  return (
    <div ref={cards} className="code-cards">
      {lanes.map((lane) => (
        <TopicCard
          key={lane.key}
          lane={lane}
          side={lane.topic === inputTopic ? 'input' : 'output'}
          findings={findings}
        />
      ))}
      <div className="code-columns">
        <div className="code-column">
          {hasPool ? <MemoryCard of="pool" /> : null}
          {tables.map((table) => (
            <TableCard key={table} table={table} findings={findings} />
          ))}
          {outputTopics.length > 0 ? <MemoryCard of="unsent" /> : null}
        </div>
        <CheckCard />
      </div>
    </div>
  );
}

/** Keeps the records of the lanes in the store, from their first offset on. */
function useWholeLogs(lanes: readonly ShownLane[]): void {
  const { playground } = usePage();
  const windowSize = 2 * NEWEST_RECORDS;
  const watches = lanes.flatMap(({ key, source, logEndOffset }): LaneWatch[] => {
    const length = Math.ceil(Math.min(logEndOffset + NEWEST_RECORDS, MAX_READ_OFFSETS) / windowSize);
    const around = Array.from({ length }, (_, i) => NEWEST_RECORDS + i * windowSize);
    return source === null ? [] : [{ key, brokerId: source, around }];
  });
  const json = JSON.stringify(watches);
  useEffect(() => {
    const parsed = JSON.parse(json) as readonly LaneWatch[];
    return parsed[0] === undefined ? undefined : playground.watchFocus(parsed[0].key, parsed);
  }, [playground, json]);
}
