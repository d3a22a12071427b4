import { describe, expect, test } from 'vitest';
import { issueCommand } from '../../engine/world/world.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { consumerOf } from '../../scenario/format/building-blocks.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { findCommandResult } from '../../app/store/selectors.ts';
import { runTool } from './run-tool.ts';

const DESCRIBE = '--describe --group readers';

/** Returns the tool's output right after a fault on these brokers. */
function printed(args: string, type: 'killProcess' | 'pauseProcess', machines: readonly string[]): string {
  const consumers = [{ name: 'consumer-1', config: { ...consumerOf('orders'), group: 'readers' } }];
  const commands = machines.map((machine) => ({ atMs: 50_000, command: { type, machine } }));
  const run = createWhyRun({ ...firstLook, cluster: { ...firstLook.cluster, consumers }, commands, untilMs: 200_000 });
  run.playTo(50_100);
  const tool = runTool(`kafka-consumer-groups ${args}`, {
    bootstrapServer: 'b1:9092',
    brokerIds: [],
    time: '',
    view: run.view(),
  });
  if (tool === null) throw new Error('expected the tool');
  let step = tool.next();
  while (step.done !== true) {
    const outcome = issueCommand(run.world, step.value);
    if (!outcome.ok) throw new Error(outcome.reason);
    run.playTo(run.world.nowUs / 1000 + 62_000);
    const event = findCommandResult(run.view().events, outcome.issued.id)?.event;
    step = tool.next(
      event?.type === 'CommandRefused'
        ? { ok: false, error: event.error, message: event.message }
        : { ok: true, text: '' },
    );
  }
  return step.value.join('\n');
}

describe('kafka-consumer-groups with failed brokers', () => {
  test.each([
    [
      '--list',
      'killProcess',
      /due to \S+ExecutionException: \S+ Failed to find brokers to send ListGroups\nCaused by: .*TimeoutException/,
    ],
    [DESCRIBE, 'killProcess', /failed due to \S+TimeoutException: .*FIND_COORDINATOR/],
    [DESCRIBE, 'pauseProcess', /failed due to \S+TimeoutException: .*FIND_COORDINATOR/],
  ] as const)('%s times out after %s on every broker', (args, type, expected) => {
    expect(printed(args, type, ['b1', 'b2', 'b3'])).toMatch(expected);
  });

  test('fails if the coordinator is paused, but not if another broker is', () => {
    const outputs = ['b1', 'b2', 'b3'].map((host) => printed(DESCRIBE, 'pauseProcess', [host]));
    expect(outputs.filter((text) => text.includes('CoordinatorNotAvailableException'))).toHaveLength(1);
    expect(outputs.filter((text) => text.includes('CURRENT-OFFSET'))).toHaveLength(2);
  });
});
