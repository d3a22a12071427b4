// @vitest-environment dom
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { type LivePage, openLink } from '../lessons/live-page.test-support.tsx';

const OUTPUT = '[role=log]';

async function run(page: LivePage, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const prompt = await page.until(() => required(document.querySelector<HTMLElement>('.terminal input'), 'a prompt'));
    await pressKeys(await page.fill(prompt, line), 'Enter');
  }
}

test('a producer and a consumer run in two sessions until they are interrupted', async () => {
  const page = await openLink('#/1/first-look?mode=kraft');
  await page.click('Terminal');
  await run(page, 'kafka-topics --create --topic news');
  await page.untilText(OUTPUT, 'Created topic news.');
  await run(page, '$ bin/kafka-console-consumer.sh --topic news --from-beginning --bootstrap-server localhost:9092');
  await page.click('New session');
  await run(page, 'kafka-console-producer --topic news', 'hello there');
  await page.untilText('[role=tab]', /kafka-console-producer\s?running · 1 record/);
  await page.clickOn('.terminal-prompt button');
  await run(page, 'kafka-dump-log --files news-0/00000000000000000000.log --print-data-log');
  await page.untilText(OUTPUT, 'payload: hello there');
  await page.click(/^kafka-console-consumer\s?running/);
  await page.untilText(OUTPUT, /localhost:9092.*hello there/s);
  await page.click('Cluster');
  await page.untilText('.cluster-stage', 'console-consumer');
  await page.clickOn('.terminal-prompt button');
  await page.untilText(OUTPUT, 'Processed a total of 1 messages');
});

test('a loop is piped into kcat, and a performance test runs in slow motion', async () => {
  const page = await openLink('#/1/first-look?mode=kraft');
  await page.click('Terminal');
  await run(page, 'kafka-topics --create --topic load --replication-factor 3');
  await run(page, 'for n in {1..3}', 'do echo "k:count $n"', 'done | kcat -P -t load -K:');
  await run(page, String.raw`kcat -C -t load -e -f '%o=%s\n'`);
  await page.untilText(OUTPUT, 'at offset 3: exiting');
  await page.untilText(OUTPUT, '2=count 3');
  await run(page, 'kafka-producer-perf-test --topic load --num-records 3000 --record-size 1024 --throughput -1');
  await page.untilText(OUTPUT, '3000 records sent');
  await run(page, 'kafka-get-offsets --topic load');
  await page.untilText(OUTPUT, 'load:0:3003');
});

test('a lab stops a leader with ssh and systemctl, and reads the files of its follower', async () => {
  const page = await openLink('#/1/empty-cluster?mode=zookeeper');
  await page.click('Terminal');
  await run(page, ...readFileSync('src/testing/cases/labs/book-failover.sh', 'utf8').trim().split('\n'));
  await page.untilText(OUTPUT, /inactive \(dead\).*0 0\s*1 1/s);
  await run(page, 'xxd /data/kafka-logs/epochs-0/*.log');
  await page.untilText(OUTPUT, '00000000: 0000 0000 0000 0000 0000 003b');
});
