import { showLevel } from '../../../app/store/levels.ts';
import { required } from '../../../engine/kernel/assert.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import type { SenderView } from '../../../projection/producer/sender-view.ts';
import { bootedRun, type ClusterName } from '../../../testing/learners/clusters.ts';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { Oracle } from '../../../testing/learners/oracle.ts';
import { checkProducer } from '../../../testing/learners/producer-properties.ts';
import { readScreen } from '../../../testing/learners/screen.ts';
import { checkStory, checkStoryIsPure } from '../../../testing/learners/story-properties.ts';
import { CloseUpPage } from '../close-up-page.test-support.ts';

const MAX_WAIT_MS = 150_000;
const client = 'producer-1';

/** The inside of a producer. Every frame that it draws is compared with the engine. */
export class ProducerPage extends CloseUpPage {
  private constructor(cluster: ClusterName, mode: ClusterMode) {
    super(new LearnerSession(bootedRun(cluster, mode).shown));
  }

  static async open(cluster: ClusterName = 'default', mode: ClusterMode = 'kraft'): Promise<ProducerPage> {
    const producer = new ProducerPage(cluster, mode);
    showLevel(producer.page.playground.store, { level: 'producer' });
    await producer.page.draw();
    await producer.draw();
    return producer;
  }

  /**
   * Opens a producer with small, slow batches and no traffic. It has connected to the leaders of `parcels`: broker 1 for
   * partitions 0 and 1, and broker 2 for partition 2.
   */
  static async ofParcels(configs: Record<string, string> = {}, mode: ClusterMode = 'kraft'): Promise<ProducerPage> {
    const producer = await ProducerPage.open('default', mode);
    const assignment = { 0: [1, 2, 3], 1: [1, 3, 2], 2: [2, 3, 1] };
    await producer.do({ type: 'createTopic', topic: 'parcels', assignment });
    await producer.wait(8000);
    await producer.do({
      type: 'alterProducer',
      client,
      configs: { 'batch.size': '512', 'linger.ms': '2000', 'buffer.memory': '4096', ...configs },
      workload: { topic: 'parcels', recordsPerSecond: 0 },
    });
    await producer.wait(8000);
    for (const partition of [0, 1, 2]) await producer.send('first', { partition });
    await producer.wait(16_000);
    return producer;
  }

  async draw(): Promise<void> {
    const { page } = this;
    await page.draw();
    const { shown, nowUs } = page.session;
    checkProducer(page.container, readScreen(page), new Oracle(shown.world(), shown.recorded.recordsBetween(0, nowUs)));
    checkStory(page);
    checkStoryIsPure(page);
  }

  async do(...commands: readonly Command[]): Promise<void> {
    for (const command of commands) await this.page.session.api.send(command);
    await this.wait(1);
  }

  async send(
    value: string,
    { key = null, partition = null }: { key?: string | null; partition?: number | null } = {},
  ): Promise<void> {
    await this.do({ type: 'produce', client, topic: 'parcels', partition, key, value });
  }

  async wait(ms: number): Promise<void> {
    this.page.session.advance(ms);
    await this.draw();
  }

  async until(holds: (sender: SenderView) => boolean): Promise<void> {
    const { session } = this.page;
    for (let ms = 0; !holds(required(session.peek().stageStory?.producer, 'a producer')); ms += 50) {
      if (ms > MAX_WAIT_MS) throw new Error(`It never happened that ${String(holds)}`);
      session.advance(50);
    }
    await this.draw();
  }
}
