// @vitest-environment dom
import { afterEach, expect, test } from 'vitest';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { Page } from '../app/Page.tsx';
import { InspectorPage } from '../panels/inspector/inspector-page.test-support.tsx';

let page: InspectorPage;
afterEach(() => page.close());

const view = () => page.store.getState().view;
const orders = () => view().partitions.find(({ key }) => key === 'orders-0');

async function open(dialog: DialogName): Promise<void> {
  setUiState(page.store, { dialog, chosenPartition: 'orders-0' });
  await page.settle();
}

/** Submits the open dialog, and plays until Kafka has answered. */
async function submit(): Promise<void> {
  page.all('dialog form')[0]?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
  await page.settle();
  await page.play(15_000);
}

test('a reassignment removes a replica, and one that cannot finish is cancelled from the menu', async () => {
  page = new InspectorPage('default', 'kraft', <Page />);
  const toggleBroker1 = async (): Promise<void> => {
    await open('reassign');
    page.all('dialog [role=checkbox], dialog [type=checkbox]')[0]?.click();
    await page.settle();
    await submit();
  };
  await toggleBroker1();
  expect(orders()).toMatchObject({ leader: 2, replicas: [2, 3] });
  await page.play(0, { type: 'cutLink', from: 'b1', to: 'b2' });
  await toggleBroker1();
  expect(orders()?.adding).toEqual([1]);
  await page.click('Menu of orders-0');
  [...document.querySelectorAll<HTMLElement>('[role=menuitem]')]
    .find(({ textContent }) => textContent.startsWith('Cancel reassignment'))
    ?.click();
  await page.settle();
  await page.play(15_000);
  expect(orders()).toMatchObject({ replicas: [2, 3], adding: [] });
});

test('a topic is created after a rejection, and gets a producer and a consumer', async () => {
  page = new InspectorPage('default', 'kraft', <Page />);
  await open('createTopic');
  await page.fill('Name', 'clicks');
  await page.fill('Replication factor', '5');
  await submit();
  expect(page.texts('dialog [role=alert]').join()).toContain('InvalidReplicationFactorException');
  await page.fill('Replication factor', '3');
  await submit();
  for (const dialog of ['addProducer', 'addConsumer'] as const) {
    expect(page.store.getState().uiState.dialog).toBeNull();
    await open(dialog);
    await page.fill('Topic', 'clicks');
    await submit();
  }
  expect([view().producers.at(-1)?.topic, view().consumers.at(-1)?.topic]).toEqual(['clicks', 'clicks']);
});

test('a topic’s config is changed, and the topic is deleted', async () => {
  page = new InspectorPage('default', 'kraft', <Page />);
  await open('topicSettings');
  await page.fill('retention.ms', '8000');
  await submit();
  await open('topicSettings');
  expect(page.field('retention.ms').value).toBe('8000');
  const deletionCount = () => view().events.filter(({ event }) => event.type === 'TopicDeleted').length;
  await open('deleteTopic');
  await submit();
  expect(deletionCount()).toBe(1);
  expect(view().invariants.filter(({ holds }) => !holds)).toEqual([]);
});
