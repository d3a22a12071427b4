import { parseTimeline } from '../timelines/timeline.ts';
import { playTimeline } from '../timelines/play-timeline.ts';
import type { Checker } from '../checker.ts';

/** Replays timelines recorded from a real cluster on ours and compares the outcomes. */
export const timelinesChecker: Checker = {
  knows: (path) => path.endsWith('.jsonl') && path.split('/').includes('timelines'),
  check(file, report) {
    playTimeline(parseTimeline(new TextDecoder().decode(file.bytes)), report);
  },
};
