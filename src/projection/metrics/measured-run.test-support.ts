import type { Packet } from '../../engine/machine/contract.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { runUntil } from '../../engine/world/world.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import type { RunReplayer } from '../flow/recording.ts';
import { BackfillRecorder } from './backfill-recorder.ts';
import { valuesOf, type MetricsHistory } from './history.ts';
import { seriesOf } from './jmx.ts';
import { SAMPLE_US } from './recorder.ts';

const SAMPLE_MS = SAMPLE_US / 1000;

/** Replays a scenario. The commands that fall in a replayed range are not issued. */
export function replayerOf(scenario: Scenario): RunReplayer {
  return {
    startUs: () => 0,
    worldAt: (atUs) => {
      const player = newPlayer(scenario, { unchecked: true });
      playUntil(player, atUs / 1000);
      return player.world;
    },
    run: runUntil,
  };
}

/** Plays a scenario into a recorder from `fromMs` on, as the history Worker does. */
export function record(
  scenario: Scenario,
  { fromMs = 0, untilMs }: { readonly fromMs?: number; readonly untilMs: number },
  recorder = BackfillRecorder.fromZero(replayerOf(scenario), 0),
): BackfillRecorder {
  let isFed = false;
  const player = newPlayer(scenario, {
    unchecked: true,
    onTrace: (traced) => (isFed ? recorder.traced(traced) : undefined),
    sink: { packets: (packets: readonly Packet[]) => (isFed ? recorder.sent(player.world, packets) : undefined) },
  });
  playUntil(player, fromMs);
  isFed = true;
  for (let atMs = fromMs + SAMPLE_MS; atMs <= untilMs; atMs += SAMPLE_MS) {
    playUntil(player, atMs);
    recorder.sample(player.world);
  }
  return recorder;
}

/** Returns a machine's metric in the latest sample, or NaN if it has no value. */
export function latest(history: MetricsHistory, host: string, id: string): number {
  const to = history.timesUs.length;
  return valuesOf(history, seriesOf(host, id), { from: to - 1, to })[0] ?? Number.NaN;
}
