import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { inEachLanguage } from '../../engine/kernel/language.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { View } from '../../projection/view.ts';
import { nowMs } from '../fault-schedule.ts';
import type { Search } from '../search.ts';
import { ClientMonitor } from './client-monitor.ts';
import type { Cause, ClientFailure, DrillRow, Interruption } from './drill-result.ts';
import { DrillRun } from './drill-run.ts';
import { failureName } from './drill-table.ts';

const NO_FAILURE = { kind: 'none', target: null } as const;

/** Returns the topics that cannot be created as stated, or in which no record is acknowledged. */
export function unwritableTopicsOf({ scenario, topics }: Search, view: View): readonly string[] {
  // A producer may have created a topic of that name with the brokers' defaults.
  const missing = scenario.cluster.topics.filter(
    ({ topic, replicationFactor }) =>
      replicationFactor > view.brokers.length || !view.topics.some((one) => one.topic === topic),
  );
  return [...new Set([...missing.map(({ topic }) => topic), ...topics.unacknowledged])];
}

/** Plays the booted cluster without a failure, and returns the first row of the drill. */
export function playBaseline({ findings = [] }: Scenario, search: Search, view: View): DrillRow {
  const drill = new DrillRun(search, view);
  const { world } = drill.run;
  const startMs = nowMs(world);
  const unwritable = unwritableTopicsOf(search, view);
  const hasOffsets = view.partitions.some(({ topic }) => topic === GROUP_METADATA_TOPIC);
  const broken = findings.filter(({ kind }) => kind === 'broken');
  const boot = new ClientMonitor(world);
  for (const record of drill.run.trace) if (isLasting(record.event, unwritable)) boot.traced(record);
  const causeFromBoot = (): Cause | null => {
    if (broken.length > 0) return { kind: 'broken', texts: broken.map(({ text }) => text) };
    const crash = boot.failures.find(({ kind }) => kind === 'startFailed') ?? boot.failures.find(isCrash);
    if (crash !== undefined) return crash;
    const [topic] = unwritable;
    if (topic !== undefined) return unwritableCause(topic, search, view, boot.failures);
    return hasOffsets ? null : { kind: 'noOffsetsTopic' };
  };
  const early = causeFromBoot();
  if (early === null) drill.awaitClients();
  const cause = early ?? drill.clientFailures[0] ?? { kind: 'works' };
  const failures = [...boot.failures, ...drill.clientFailures];
  const stop = (topics: readonly string[]): readonly Interruption[] =>
    [...new Set(topics)].map((topic) => ({ topic, durationMs: nowMs(world) - startMs, resumed: false }));
  const topicsOf = (service: string): readonly string[] =>
    failures.flatMap((one) => (one.service === service ? one.topics : []));
  const stopsReads = hasOffsets ? topicsOf('reads') : search.topics.settings.map(({ topic }) => topic);
  return {
    ...NO_FAILURE,
    index: -1,
    survived: cause.kind === 'works',
    survivedIfReplicated: null,
    isPlayed: broken.length === 0,
    writes: stop([...unwritable, ...topicsOf('writes')]),
    reads: stop([...unwritable, ...stopsReads]),
    commits: stop(hasOffsets && !failures.some(({ group }) => group !== null) ? [] : [GROUP_METADATA_TOPIC]),
    stoppedGroups: [...new Set(failures.flatMap(({ group }) => group ?? []))],
    clientFailures: [],
    lostRecords: false,
    cause,
    scenario: {
      ...world.scenario,
      name: 'drill-none',
      title: inEachLanguage((language) => failureName(NO_FAILURE, world.scenario.cluster.mode, language)),
      commands: drill.commands,
      openMs: startMs,
      untilMs: nowMs(world),
      ...(broken.length === 0 ? {} : { findings: broken }),
    },
    look: {},
  };
}

/** Clients start together with the servers, so an error during the boot counts only if the client did not recover. */
function isLasting(event: Search['booted']['trace'][number]['event'], unwritable: readonly string[]): boolean {
  if (event.type === 'RecordsFailed') return unwritable.includes(event.topic);
  return event.type !== 'ProducerFailed' || event.severity === 'fatal';
}

function isCrash({ kind }: ClientFailure): boolean {
  return kind === 'clientFailed';
}

function unwritableCause(topic: string, { scenario }: Search, view: View, failures: readonly ClientFailure[]): Cause {
  const factor = scenario.cluster.topics.find((one) => one.topic === topic)?.replicationFactor ?? 0;
  if (factor > view.brokers.length) return { kind: 'tooFewBrokers', topic, factor, brokerCount: view.brokers.length };
  return failures.find(({ topics }) => topics.includes(topic)) ?? { kind: 'unwritable', topic };
}
