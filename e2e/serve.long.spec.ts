import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { expect, test } from '@playwright/test';
import { COMMAND } from './command.ts';
import { chooseLevel, chooseMenuItem } from './page-actions.ts';
import kafkajs from 'kafkajs';

test('a page attaches late, shows a kafkajs producer, and kills its leader', async ({ page }) => {
  const args = [COMMAND, 'serve', '--port', '0', '--no-open'];
  const server = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
    const valueOfLine = async (): Promise<string> =>
      String((await lines.next()).value).replace(/^(bootstrap\.servers=|Page: )/, '');
    const brokers = (await valueOfLine()).split(',');
    const address = await valueOfLine();
    const retry = { retries: 100, initialRetryTime: 50, maxRetryTime: 200 };
    const kafka = new kafkajs.Kafka({ clientId: '<b>shop</b>', brokers, retry, logLevel: kafkajs.logLevel.NOTHING });
    const producer = kafka.producer();
    const send = (value: string) => producer.send({ topic: 'orders', messages: [{ value, partition: 0 }] });
    await producer.connect();
    await send('first order');

    await page.goto(address);
    const card = page.getByRole('region', { name: 'External client <b>shop</b>' });
    await expect(card).toContainText('records sent');
    await expect(page.getByText('first order').first()).toBeVisible();
    await expect(page.getByText(/^History from \d/)).toBeVisible();
    await expect(page.getByRole('button', { name: 'Share' })).toBeHidden();

    const admin = kafka.admin();
    const leader = (await admin.fetchTopicMetadata({ topics: ['orders'] })).topics[0]?.partitions.find(
      ({ partitionId }) => partitionId === 0,
    )?.leader;
    await admin.disconnect();
    await chooseLevel(page, 'Cluster');
    await expect(page.getByRole('region', { name: '<b>shop</b>', exact: true })).toContainText('orders');
    await expect(page.getByRole('gridcell', { name: `orders-0, broker ${leader}, leader` })).toBeVisible();
    await chooseMenuItem(page, new RegExp(`^Broker ${leader}`), /^Kill/);
    await expect(page.getByRole('gridcell', { name: new RegExp(`^orders-0, broker ${leader},.* down`) })).toBeVisible();
    await send('second order');
    await chooseMenuItem(page, 'Menu of <b>shop</b>', /^Why/);
    await expect(page.getByRole('region', { name: 'Why?' })).toContainText(`Broker ${leader} was killed`);
    await producer.disconnect();

    server.kill('SIGINT');
    await expect(page.getByRole('alert')).toContainText('The connection to the cluster is lost');
  } finally {
    server.kill();
  }
});
