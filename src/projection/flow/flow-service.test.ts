import { describe, expect, test } from 'vitest';
import { FLOW_GROUPS, type FlowWatch } from './flow-view.ts';
import { MAX_MESSAGES } from './project-flow.ts';
import type { RunReplayer } from './recording.ts';
import { playReplayableRun } from '../../testing/replayable-run.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { FlowService } from './flow-service.ts';

const SECOND_US = 1_000_000;
const WATCH: FlowWatch = {
  focus: null,
  hidden: [],
  groups: FLOW_GROUPS,
  separatesServers: true,
  untilUs: null,
  screenUs: 2 * SECOND_US,
  screens: 1,
  unfolded: [],
};

describe('FlowService', () => {
  const played = playReplayableRun(firstLook, { keptMs: 0, untilMs: 40_000 });
  let worlds = 0;
  let playedUs = 0;
  const again: RunReplayer = {
    startUs: () => 0,
    worldAt: (atUs) => {
      worlds += 1;
      return played.worldAt(atUs);
    },
    run: (world, untilUs, sink) => {
      playedUs += untilUs - world.nowUs;
      played.run(world, untilUs, sink);
    },
  };
  const desk = new FlowService();

  test('replays nothing until it is watched, and then only the new time range', () => {
    expect(desk.show(again, 30 * SECOND_US)).toBeNull();
    expect([worlds, playedUs]).toEqual([0, 0]);
    desk.look(WATCH);
    const first = desk.show(again, 30 * SECOND_US);
    expect(first?.messages.length).toBeGreaterThan(10);
    expect(desk.show(again, 30 * SECOND_US)).toBeNull();
    playedUs = 0;
    expect(desk.show(again, 31 * SECOND_US)).not.toBeNull();
    expect([worlds, playedUs]).toEqual([1, SECOND_US]);
  });

  test('limits the number of messages and counts the rest', () => {
    desk.look({ ...WATCH, screens: 8 });
    const view = desk.show(again, 32 * SECOND_US);
    expect(view?.messages.length).toBe(MAX_MESSAGES);
    expect(view?.unseenCount).toBeGreaterThan(0);
  });

  test('shows an earlier time without replaying, and finds the messages sent before it', () => {
    worlds = 0;
    const past = desk.show(again, 28 * SECOND_US);
    expect(worlds).toBe(0);
    const late = past?.messages.at(-1);
    expect(late?.sentUs).toBeLessThan(28 * SECOND_US);
    expect(desk.find(again, late?.id ?? -1, 28 * SECOND_US)?.sent.sentUs).toBe(late?.sentUs);
    // A message cannot be found before it was sent.
    expect(desk.find(again, late?.id ?? -1, (late?.sentUs ?? 0) - 1)).toBeNull();
    desk.look(null);
    expect(desk.show(again, 33 * SECOND_US)).toBeNull();
  });
});
