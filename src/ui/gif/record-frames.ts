import { letterCount } from '../i18n/letter-count.ts';
import type { TimedCaption, TimeRange } from './story.ts';

const FRAME_MS = 100;
const QUIET_FRAME_MS = 300;
/** The limit on a GIF's length, without the time for which it stands still. */
export const MAX_MOTION_MINUTES = 3;
const MS_PER_LETTER = 50;
const MIN_READING_MS = 1500;
/** The pause before the GIF starts again. */
const END_MS = 2000;

/** A view of a run that can be drawn at any time. */
export interface FrameRenderer<Frame> {
  /** Shows a time, and returns the narrator's sentence for it. */
  seek(atUs: number): Promise<string>;
  /** Draws the shown time with a text. The next seek may begin before the frame is ready. */
  draw(text: string): Promise<Frame>;
  /** Returns whether so little moves at the shown time that fewer frames will do. */
  isQuiet(): boolean;
  /** Returns the time that playback would reach from the shown one. */
  timeAfter(playedMs: number): number;
}

/**
 * Writes the frames of a range. A caption holds the frame of its own instant until it is read, and a sentence of the
 * narrator holds its last frame. Returns the time reached, which is earlier than the range's end at the limit.
 */
export async function recordFrames<Frame>(
  renderer: FrameRenderer<Frame>,
  { fromUs, untilUs, captions }: TimeRange & { readonly captions: readonly TimedCaption[] },
  write: (frame: Frame, durationMs: number, atUs: number) => Promise<unknown>,
): Promise<number> {
  let last: { readonly frame: Promise<Frame>; readonly durationMs: number; readonly atUs: number } | null = null;
  let wording = '';
  let unreadMs = 0;
  const flush = async (extraMs: number): Promise<void> => {
    if (last !== null) await write(await last.frame, last.durationMs + extraMs, last.atUs);
  };
  const add = async (atUs: number, text: string, durationMs: number): Promise<void> => {
    const isNew = wordingOf(text) !== wording;
    await flush(isNew ? unreadMs : 0);
    wording = wordingOf(text);
    unreadMs = Math.max(0, (isNew ? readingMs(text) : unreadMs) - durationMs);
    last = { frame: renderer.draw(text), durationMs, atUs };
  };
  const frameMs = (): number => (renderer.isQuiet() ? QUIET_FRAME_MS : FRAME_MS);
  const addInstant = async (atUs: number): Promise<void> => {
    const sentence = await renderer.seek(atUs);
    const due = captions.filter((caption) => caption.atUs === atUs && caption.text !== '');
    for (const { text } of due) await add(atUs, text, readingMs(text));
    if (due.length === 0)
      await add(atUs, captions.findLast((caption) => caption.atUs <= atUs)?.text || sentence, frameMs());
  };
  const after = (atUs: number): number =>
    Math.min(untilUs, renderer.timeAfter(frameMs()), captions.find((caption) => caption.atUs > atUs)?.atUs ?? Infinity);
  let reachedUs = fromUs;
  await addInstant(reachedUs);
  for (let motionMs = 0; reachedUs < untilUs && motionMs < MAX_MOTION_MINUTES * 60_000; motionMs += frameMs()) {
    reachedUs = after(reachedUs);
    await addInstant(reachedUs);
  }
  await flush(Math.max(unreadMs, END_MS));
  return reachedUs;
}

/** Removes the numbers, because a sentence with a countdown need not be read again at each count. */
function wordingOf(text: string): string {
  return text.replaceAll(/[\d.,]+/g, '');
}

function readingMs(text: string): number {
  return text === '' ? 0 : Math.max(MIN_READING_MS, letterCount(text) * MS_PER_LETTER);
}
