import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { Claim, ClaimOf } from '../../engine/world/claim.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec, Scenario } from '../../engine/world/scenario.ts';
import { after, type Cued, type Wait } from '../format/cue.ts';
import { builtIn } from './built-in.ts';
import { story } from './story.ts';

/** A state of the cluster that lasts long enough to be measured. */
interface Phase {
  readonly bottleneck: ClaimOf<'bottleneck'>['is'];
  readonly machines?: readonly string[];
  /** What the measurement shows. */
  readonly finding: LocalizedText;
}

interface Change extends Phase {
  readonly commands: readonly Command[];
  readonly caption: LocalizedText;
  /** What must happen after the commands, before the cluster settles. */
  readonly awaits?: Pick<Wait, 'event' | 'when'>;
  readonly throughput: ClaimOf<'throughput'>['is'];
}

export interface BottleneckStory {
  readonly name: string;
  readonly title: LocalizedText;
  readonly summary: LocalizedText;
  readonly cluster: ClusterSpec;
  /** Commands that lead to the first phase, and how long the producer runs before them. */
  readonly setUp?: { readonly afterMs: number; readonly commands: readonly Command[] };
  readonly start: Phase;
  readonly changes: readonly Change[];
}

const SETTLE_MS = 6000;
const MEASURE_MS = 15_000;

/** Returns a scenario that changes one thing at a time, and claims each phase's bottleneck and change of throughput. */
export function bottleneckScenario({ summary, setUp, start, changes, ...scenario }: BottleneckStory): Scenario {
  const last = changes.length;
  const cues: Record<string, Wait> = {
    started: { event: 'RecordsConsumed', afterMs: setUp?.afterMs ?? 0 },
    steady0: after('started', SETTLE_MS),
    measured0: after('steady0', MEASURE_MS),
  };
  for (const [i, { awaits }] of changes.entries()) {
    cues[`steady${i + 1}`] = { after: `measured${i}`, ...awaits, afterMs: SETTLE_MS };
    cues[`measured${i + 1}`] = after(`steady${i + 1}`, MEASURE_MS);
  }
  const end = `measured${last}`;
  return builtIn(() => ({
    format: 1,
    ...scenario,
    seed: 1,
    cues,
    commands: [
      ...(setUp?.commands ?? []).map((command) => ({ at: 'started', command })),
      ...changes.flatMap(({ commands }, i) => commands.map((command) => ({ at: `measured${i}`, command }))),
    ],
    ...story({
      summary,
      captions: [
        { atMs: 0, text: start.finding },
        ...changes.flatMap(({ caption, finding }, i) => [
          { at: `measured${i}`, text: caption },
          { at: `steady${i + 1}`, text: finding, ...(i + 1 === last ? { pauses: true } : {}) },
        ]),
      ],
    }),
    claims: [
      ...[start, ...changes].map((phase, i) => bottleneckClaim(phase, i)),
      ...changes.map(({ throughput: is }, i): Cued<Claim> => ({
        type: 'throughput',
        from: `steady${i}`,
        ...phaseOf(i + 1),
        is,
      })),
      { type: 'traceCount', at: end, event: 'RecordsFailed', atMost: 0 },
      { type: 'noAcknowledgedRecordLost', at: end },
      { type: 'invariantsHold', at: end },
    ],
    open: 'steady0',
    until: end,
  }));
}

function phaseOf(index: number): { readonly since: string; readonly at: string } {
  return { since: `steady${index}`, at: `measured${index}` };
}

function bottleneckClaim({ bottleneck: is, machines }: Phase, index: number): Cued<Claim> {
  return { type: 'bottleneck', ...phaseOf(index), is, ...(machines === undefined ? {} : { machines }) };
}
