import { required } from '../../engine/kernel/assert.ts';

/** Something that happened to a node between two recorded commands. */
export interface RecordedFault {
  readonly nodeId: number;
  readonly type: 'stopProcess' | 'killProcess' | 'pauseProcess' | 'resumeProcess' | 'start';
  /** The time from the fault to the command, if the note states it. */
  readonly agoMs: number | null;
}

const VERBS: Readonly<Record<string, RecordedFault['type']>> = {
  'shut down': 'stopProcess',
  stopped: 'stopProcess',
  killed: 'killProcess',
  gone: 'killProcess',
  down: 'killProcess',
  paused: 'pauseProcess',
  resumed: 'resumeProcess',
  restarted: 'start',
  started: 'start',
  back: 'start',
};
const CLAUSE = new RegExp(
  String.raw`(?<![\w.-])[bc]?(\d+(?:(?:, | and )[bc]?\d+)*) (?:(?:is|are|was|were) )?(${Object.keys(VERBS).join('|')})(?: ([\d.]+) s ago)?( before)?`,
  'g',
);

/** Parses a note such as `broker 3 shut down, then 2 killed` or `controller 101 killed 6 s ago; brokers 2 and 3 gone before`. */
export function faultsOfNote(note: string): readonly RecordedFault[] {
  return [...note.matchAll(CLAUSE)]
    .sort((a, b) => Number(b[4] !== undefined) - Number(a[4] !== undefined))
    .flatMap(([, ids = '', verb = '', seconds]) =>
      (ids.match(/\d+/g) ?? []).map((id) => ({
        nodeId: Number(id),
        type: required(VERBS[verb], 'a verb of the pattern'),
        agoMs: seconds === undefined ? null : 1000 * Number(seconds),
      })),
    );
}
