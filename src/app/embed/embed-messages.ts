import type { Command } from '../../engine/world/command.ts';
import { commandParser } from '../../scenario/format/parse-command.ts';
import { integer, object, oneOf, tagged, type ParsedBy } from '../../scenario/format/schema.ts';
import type { TimeMode } from '../../runtime/api/time.ts';

const highwater = oneOf(1);
/** One day of virtual time. */
const MAX_US = 86_400_000_000;

/** Parses the messages that the host page can send to the embedded page. */
export const embedCommandParser = tagged('a message', {
  play: object({ highwater, type: oneOf('play') }),
  pause: object({ highwater, type: oneOf('pause') }),
  seek: object({ highwater, type: oneOf('seek'), atUs: integer({ min: 0, max: MAX_US }) }),
  command: object({
    highwater,
    type: oneOf('command'),
    id: integer({ min: 0, max: Number.MAX_SAFE_INTEGER }),
    command: commandParser,
  }),
});

export type ToEmbedded =
  | ParsedBy<typeof embedCommandParser>
  | { readonly highwater: 1; readonly type: 'command'; readonly id: number; readonly command: Command };

/** A message from the embedded page to its host. */
export type FromEmbedded = { readonly highwater: 1 } & (
  | { readonly type: 'ready'; readonly scenario: string }
  | { readonly type: 'state'; readonly atUs: number; readonly playing: boolean; readonly standing: TimeMode }
  | ({ readonly type: 'answer'; readonly id: number } & (
      | { readonly ok: true }
      | { readonly ok: false; readonly reason: string }
    ))
  /** `result` is the URL of the learner's result. */
  | { readonly type: 'completed'; readonly lesson: string; readonly result: string }
  | { readonly type: 'refused'; readonly reason: string }
);
