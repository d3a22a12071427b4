import { classOf, isIntervention } from '../../projection/event-classes.ts';
import { importanceOf } from '../../projection/narration/narrate.ts';
import type { EventView, View } from '../../projection/view.ts';
import type { ApplicationContext, ApplicationReport } from './application-report.ts';
import { consumerReports } from './consumer-reports.ts';
import { groupReports } from './group-reports.ts';
import { producerReports } from './producer-reports.ts';
import { shareReports } from './share-reports.ts';

/** An outcome is what the user has waited for, so it stays longer than other news. */
const OUTCOME_US = 20_000_000;

/** Returns the topic, and the topics that a processor connects it to. */
export function topicsAround({ consumers }: View, topic: string): readonly string[] {
  const pipes = consumers.map((row) => (row.processor === undefined ? [] : [row.topic, row.processor.outputTopic]));
  return pipes.find((pipe) => pipe.includes(topic)) ?? [topic];
}

/** Returns the report that matters most. Changes before `oldestUs` are no longer news. */
export function selectApplicationReport(context: ApplicationContext, oldestUs: number): ApplicationReport | null {
  const { nowUs, events } = context.view;
  const earliestUs = { state: 0, change: oldestUs, outcome: nowUs - OUTCOME_US };
  const reports = [
    ...shareReports(context),
    ...groupReports(context),
    ...producerReports(context),
    ...consumerReports(context),
  ]
    .filter(({ kind, atUs }) => atUs >= earliestUs[kind])
    .sort((a, b) => a.atUs - b.atUs);
  const outcome = reports.findLast(({ kind }) => kind === 'outcome');
  return outcome !== undefined && outcome.atUs >= (events.findLast(isAction)?.atUs ?? 0)
    ? outcome
    : (reports.at(-1) ?? null);
}

function isAction(entry: EventView): boolean {
  return isIntervention(entry) || ['CommandDone', 'PartitionsAdded', 'ProducerReplaced'].includes(entry.event.type);
}

/** Returns whether the narrator shows an event instead of a report. */
export function supersedes(entry: EventView, { kind, atUs }: ApplicationReport): boolean {
  if (entry.atUs <= atUs) return false;
  return (
    isIntervention(entry) ||
    (kind !== 'outcome' && importanceOf(entry.event) === 'headline' && classOf(entry).subject !== 'groups')
  );
}
