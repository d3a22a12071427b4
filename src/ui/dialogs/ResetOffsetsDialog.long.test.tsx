// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { groupMemberOf } from '../../scenario/format/building-blocks.ts';
import { bootedRun } from '../../testing/learners/clusters.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { Dialogs } from '../app/Dialogs.tsx';

const client = 'consumer-3';
const RESTART: Command = {
  type: 'alterConsumer',
  client,
  configs: { 'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.RoundRobinAssignor' },
};

/** Adds the group `readers` beside `billing`, and plays until it has been assigned its partitions. */
async function pageWithNewGroup() {
  const session = new LearnerSession(bootedRun('group', 'kraft').shown);
  const page = new LearnerPage(session, <Dialogs />);
  document.body.append(page.container);
  onTestFinished(() => {
    page.close();
    page.container.remove();
  });
  const { store } = page.playground;
  const group = () => store.getState().view.groups.find(({ groupId }) => groupId === 'readers');
  const play = async (ms: number) => {
    session.advance(ms);
    await page.draw(ms);
  };
  const playUntil = async (isDone: () => boolean) => {
    for (let step = 0; step < 300 && !isDone(); step++) await play(250);
    expect(isDone(), page.container.textContent).toBe(true);
  };
  const button = (text: RegExp) =>
    [...page.container.querySelectorAll('button')].find(({ textContent }) => text.test(textContent));
  await session.api.send({ type: 'addConsumer', name: client, config: groupMemberOf('orders', 'readers') });
  await playUntil(() => group()?.state === 'Stable');
  return { page, session, store, group, play, playUntil, button };
}

test.each([0, 6000].flatMap((readMs) => [0, 1500, 5000].map((restartMs) => [readMs, restartMs])))(
  'resets a group whose consumer read for %i ms and began to restart %i ms ago',
  async (readMs, restartMs) => {
    const { session, store, group, play, playUntil, button } = await pageWithNewGroup();
    await play(readMs);
    expect(await session.api.send(RESTART)).toMatchObject({ ok: true });
    setUiState(store, {
      dialog: 'resetOffsets',
      selected: { kind: 'group', group: 'readers' },
    });
    await play(restartMs);
    (button(/^Stop its/) ?? expect.unreachable()).click();
    await playUntil(() => button(/^Stop its/) === undefined);
    button(/^Reset$/)?.click();
    await playUntil(() => store.getState().uiState.dialog === null);
    expect(group()?.offsets.map(({ committedOffset }) => committedOffset)).toEqual([0, 0, 0]);
    await playUntil(() => group()?.state === 'Stable');
  },
);

test('resets the group that the Clients panel shows for the consumer selected on the stage', async () => {
  const { page, store, play } = await pageWithNewGroup();
  setUiState(store, { dialog: 'resetOffsets', selected: { kind: 'machine', host: client } });
  await play(0);
  expect(page.container.querySelector('h2')?.textContent).toBe('Reset offsets of readers');
});

test('requests no further partition after Kafka has rejected the first', async () => {
  const { page, session, store, play, playUntil, button } = await pageWithNewGroup();
  setUiState(store, { dialog: 'resetOffsets' });
  await play(0);
  button(/^Reset$/)?.click();
  await playUntil(() => page.container.textContent.includes('the current state is Stable'));
  await play(5000);
  expect(session.shown.line.world.commands.filter(({ command }) => command.type === 'resetOffsets')).toHaveLength(1);
});
