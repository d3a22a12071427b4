import { completeSpec, type ApplicationSpec } from '../../engine/client/application/application-spec.ts';
import { statementOf, type StatementEffect } from '../../engine/client/application/statements.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { CodeExercise, FaultKind } from '../format/code-exercise.ts';
import type { CaseRun } from './case-run.ts';
import type { Fault } from './check-result.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';

/** The requests that change something, so that a client cannot tell their outcome without the response. */
const WRITING_APIS: readonly string[] = ['Produce', 'OffsetCommit', 'TxnOffsetCommit', 'EndTxn'];

/** The most times that a fault is tried at one line, or for one API. */
const MAX_TIMES: Readonly<Record<FaultKind, number>> = { crash: 6, pause: 2, lostResponse: 3, leaderFailure: 2 };

type LeaderFailure = Extract<Fault, { kind: 'leaderFailure' }>;

interface Visit {
  readonly line: number;
  readonly atUs: InstantUs;
  readonly effect: StatementEffect;
  readonly order: string | null;
}

/** Returns the faults to try, at times that are taken from the run without faults. */
export function planFaults(exercise: CodeExercise, spec: ApplicationSpec, baseline: CaseRun): readonly Fault[] {
  const visits = baseline.trace.flatMap(({ event, id, host }): Visit[] =>
    host === exercise.client && event.type === 'LineReached' && !event.isIdle
      ? [
          {
            line: event.line,
            order: event.order,
            atUs: id.atUs,
            effect: statementOf(spec.program[event.line - 1] ?? 'end').effect,
          },
        ]
      : [],
  );
  return exercise.faults.flatMap((kind): readonly Fault[] => {
    if (kind === 'lostResponse') return lostResponses(exercise, baseline);
    if (kind === 'leaderFailure')
      return [
        ...leaderFailures(spec, baseline, visits),
        ...leaderFailuresAfterAppends(exercise, baseline),
        ...longOutage(spec, baseline, visits),
      ];
    return [...beforeEachLine(kind, visits), ...(kind === 'crash' ? duringEachSend(visits) : [])];
  });
}

function beforeEachLine(kind: 'crash' | 'pause', visits: readonly Visit[]): readonly Fault[] {
  return [...groupBy(visits, ({ line }) => line)].flatMap((ofLine) => {
    // A fault before a line that only moves the program counter is much like the fault before the next line.
    const chosen = isLocal(ofLine[0]) ? ofLine.slice(0, 1) : spread(ofLine, MAX_TIMES[kind]);
    return chosen.map(({ line, atUs }) => ({ kind, line, atUs }));
  });
}

/** A program that does not wait for a send must not pass only because the send was faster than its next lines. */
function duringEachSend(visits: readonly Visit[]): readonly Fault[] {
  const sends = visits.filter(({ effect }) => effect.call === 'send' && !effect.waits);
  return [...groupBy(sends, ({ line }) => line)]
    .flatMap((ofLine) => spread(ofLine, 2))
    .map(({ line, atUs }) => ({ kind: 'crash', line, atUs, isDuringSend: true }));
}

function isLocal(visit: Visit | undefined): boolean {
  return visit?.effect.on === 'thread' && visit.effect.call !== 'work' && visit.effect.call !== 'sleep';
}

function lostResponses({ client }: CodeExercise, { packets, world }: CaseRun): readonly Fault[] {
  const all = packets.flatMap(({ message, to, arrivesUs }) =>
    message?.kind === 'response' && WRITING_APIS.includes(message.api) && world.topology.hosts[to] === client
      ? [{ kind: 'lostResponse', api: message.api, atUs: arrivesUs } as const]
      : [],
  );
  return [...groupBy(all, ({ api }) => api)].flatMap((ofApi) => spread(ofApi, MAX_TIMES.lostResponse));
}

/** Kills the leader of a topic before each line that reads or writes it. */
function leaderFailures(spec: ApplicationSpec, { world }: CaseRun, visits: readonly Visit[]): readonly LeaderFailure[] {
  const topics = completeSpec(spec);
  const { partitions } = clusterImage(world);
  return [...groupBy(visits, ({ line }) => line)]
    .flatMap((ofLine) => spread(ofLine, MAX_TIMES.leaderFailure))
    .flatMap(({ effect, atUs }): LeaderFailure[] => {
      const topic = effect.call === 'send' ? topics[effect.to] : effect.call === 'poll' ? topics.topic : null;
      const { leader = null, key = '' } = partitions.find((one) => one.topic === topic) ?? {};
      return leader === null ? [] : [{ kind: 'leaderFailure', brokerId: leader, partition: key, atUs }];
    });
}

/** Makes a leader unreachable when the last order is first sent, so that waiting out an election does not pass. */
function longOutage(spec: ApplicationSpec, baseline: CaseRun, visits: readonly Visit[]): readonly Fault[] {
  const sends = visits.filter(({ effect }) => effect.call === 'send');
  const first = sends.filter(({ order }) => order === sends.at(-1)?.order).slice(0, 1);
  return leaderFailures(spec, baseline, first).map((fault) => ({ ...fault, isUnreachable: true }));
}

/** Kills a leader that has just appended a batch of the application, before its followers have fetched it. */
function leaderFailuresAfterAppends({ client }: CodeExercise, { packets, trace, world }: CaseRun): readonly Fault[] {
  const arrivals = packets
    .filter(
      ({ message, from }) =>
        message?.kind === 'request' && message.api === 'Produce' && world.topology.hosts[from] === client,
    )
    .map(({ arrivesUs }) => arrivesUs);
  const faults = trace.flatMap(({ event, id }): Fault[] =>
    event.type === 'RecordsAppended' && event.role === 'leader' && arrivals.includes(id.atUs)
      ? [
          {
            kind: 'leaderFailure',
            brokerId: event.brokerId,
            partition: partitionName(event.topic, event.partition),
            atUs: id.atUs + 1,
          },
        ]
      : [],
  );
  return spread(faults, MAX_TIMES.leaderFailure);
}

function groupBy<T>(items: readonly T[], keyOf: (item: T) => unknown): Iterable<readonly T[]> {
  const groups = new Map<unknown, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups.values();
}

/** Returns at most `count` items at even distances, including the first and the last. */
function spread<T>(items: readonly T[], count: number): readonly T[] {
  const indexes = Array.from({ length: count }, (_, i) => Math.round((i * (items.length - 1)) / (count - 1)));
  return items.filter((_, index) => indexes.includes(index));
}
