import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, lessonPanel, loadPage, setSpeed, sharedLink, toPrediction, waitForMachines } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const COMPOSE = `services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ['9092:9092']
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
`;

const statuses = (page: Page) => page.locator('.network-client .network-status');

async function apply(page: Page, choices: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(choices)) await page.getByLabel(label).selectOption(value);
  await button(page.locator('.network-scene'), 'Apply and restart').last().click();
}

async function drop(page: Page, text: string): Promise<void> {
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'compose.yml'));
    window.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, text);
}

test('a dropped Compose file gets the picture, which can be shared, and a change that works', async ({ page }) => {
  await loadPage(page, './');
  await waitForMachines(page);
  await drop(page, COMPOSE);
  const results = page.getByRole('region', { name: 'Can clients connect?' });
  await expect(results).toContainText('From your laptop: Cannot connect');
  await expect(results).toContainText('From another container: Works bootstrap.servers=kafka:9092');
  await expect(results.locator('pre')).toContainText('KAFKA_ADVERTISED_LISTENERS');
  await button(results, 'Show the connections').click();
  await expect(statuses(page)).toHaveText(['Cannot send', 'Connected']);
  expect(await findings(page, '.main')).toEqual([]);
  const link = await sharedLink(page);
  await page.goto('about:blank');
  await loadPage(page, link);
  await expect(statuses(page)).toHaveText(['Cannot send', 'Connected']);
  await drop(page, COMPOSE);
  await button(results, 'Show with this change').click();
  await expect(statuses(page)).toHaveCount(2);
  await setSpeed(page, 5);
  await expect(statuses(page)).toHaveText(['Connected', 'Connected']);
  await button(page, 'Try to break it').click();
  await page.getByRole('radio', { name: 'Failure drill' }).click();
  await page.locator('.break-progress button').click();
  await expect(page.getByText('only the addresses of your Compose file')).toBeVisible();
});

test('a producer that cannot bootstrap is repaired from its card, also if broker 1 is killed first', async ({
  page,
}) => {
  await loadPage(page, './#/1/lesson/find-the-leader');
  await expect(statuses(page)).toHaveText(['Not running']);
  await toPrediction(page);
  await page.getByLabel(/^The producer sends/).check();
  await button(page, 'Try it').click();
  await setSpeed(page, 5);
  await page.locator('[data-host=b1] .process-button').click();
  await button(page, 'Start the producer').click();
  await expect(statuses(page)).toHaveText(['Cannot send']);
  await expect(button(page, 'Apply and restart')).toBeInViewport({ ratio: 1 });
  await apply(page, { 'Producer: bootstrap.servers': 'kafka-2:9092' });
  await expect(lessonPanel(page).getByText('As you predicted')).toBeVisible();
});
