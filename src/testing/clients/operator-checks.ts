import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './client.ts';
import { numberedLines, type Check } from './feature-checks.ts';
import type { JavaTools } from './java-tools.ts';

/** Returns the checks of Kafka's tools for operators. `folder` takes their input files. */
export function operatorChecks(tools: JavaTools, folder: string): Check[] {
  async function checkReassignment(): Promise<void> {
    await tools.runTool('TopicCommand', '--create', '--topic', 'moved', '--replica-assignment', '1');
    await run(tools.producer('moved', 'none'), numberedLines(0, 10));
    const plan = join(folder, 'reassignment.json');
    writeFileSync(
      plan,
      JSON.stringify({ version: 1, partitions: [{ topic: 'moved', partition: 0, replicas: [2, 3] }] }),
    );
    const reassign = (action: string): Promise<string> =>
      tools.runTool('reassign.ReassignPartitionsCommand', '--reassignment-json-file', plan, action);
    assert.match(await reassign('--execute'), /Successfully started/);
    // The new replicas join the ISR after up to two fetch waits, which can take longer than the tool needs to start.
    const deadlineMs = performance.now() + 30_000;
    let status = await reassign('--verify');
    while (status.includes('still in progress') && performance.now() < deadlineMs) status = await reassign('--verify');
    assert.match(status, /moved-0 is completed/);
    assert.match(
      await tools.runTool('LogDirsCommand', '--describe', '--broker-list', '3', '--topic-list', 'moved'),
      /"size":[1-9]/,
    );
  }

  async function checkTransactions(): Promise<void> {
    await run(tools.producer('listed-source', 'none'), numberedLines(0, 10));
    await tools.copy({ topic: 'listed-source', count: 10, group: 'listed' }, 'listed-target');
    const transactions = (...args: string[]): Promise<string> => tools.runTool('TransactionsCommand', ...args);
    const producerId = /^listed\s+\d+\s+(\d+)\s+CompleteCommit/m.exec(await transactions('list'))?.[1];
    assert.match(
      await transactions('describe', '--transactional-id', 'listed'),
      new RegExp(`listed\\s+${producerId}\\s`),
    );
    assert.match(
      await transactions('describe-producers', '--topic', 'listed-target', '--partition', '0'),
      new RegExp(`^${producerId}\\s`, 'm'),
    );
  }

  return [
    ['kafka-reassign-partitions moves a partition, and kafka-log-dirs finds it', checkReassignment],
    ['kafka-transactions describes a transaction and its producer', checkTransactions],
  ];
}
