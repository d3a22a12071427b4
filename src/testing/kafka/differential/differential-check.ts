import type { Release } from '../../../engine/kernel/release.ts';
import { printLine, type Checks } from '../report.ts';
import { kindOf, uncoveredVersions, type Difference } from './compare.ts';
import { isKnown } from './known-differences.ts';
import { randomScript } from './random-script.ts';
import { SocketBroker } from './socket-broker.ts';
import { withKafka } from './start-kafka.ts';
import { formatTranscript, writeTranscripts, type Transcript, type Suite } from './transcript.ts';
import { serveCluster } from '../../../serve/cluster.ts';
import { brokerConfigs, SHARE_WARM_UP } from './cluster-setup.ts';
import { playInLockstep, type Brokers } from './lockstep.ts';

const SEED_COUNTS: Readonly<Record<Suite, number>> = { general: 70, share: 25, quotas: 12 };
/** Further seeds are played, up to this count, while an advertised version is missing. */
const MAX_SEED_COUNT = 200;
const SHRINK_MS = 20_000;

interface Options {
  readonly release: Release;
  readonly suite: Suite;
  readonly folder: string;
  /** Further seeds follow the fixed ones until this time has passed. */
  readonly minutes: number;
  readonly records: boolean;
}

/** Sends random sequences to Kafka and Highwater, and reports each kind of difference that is not in the known list. */
export function checkResponses(options: Options, checks: Checks): Promise<void> {
  const { release, folder } = options;
  return withKafka(release, folder, async (kafka) => {
    const { cluster } = await serveCluster({
      brokers: 1,
      mode: release === '4.4' ? 'kraft' : 'zookeeper',
      timing: 'kafka',
      brokerConfigs: brokerConfigs(release),
      // The other lines are about the invalid requests that this test sends on purpose.
      log: (line) => line.includes('internal error') && checks.check('Highwater keeps running', line),
    });
    try {
      const highwater = new SocketBroker('Highwater', release, Number(cluster.bootstrapServers[0]?.split(':')[1]));
      await highwater.warmUp();
      if (options.suite === 'share') for (const broker of [kafka, highwater]) await broker.warmUp([SHARE_WARM_UP]);
      await checkSeeds([kafka, highwater], options, checks);
    } finally {
      await cluster.stop();
    }
  });
}

async function checkSeeds(
  brokers: Brokers,
  { release, suite, minutes, records }: Options,
  checks: Checks,
): Promise<void> {
  const untilMs = performance.now() + minutes * 60_000;
  const reported = new Set<string>();
  const transcripts: Transcript[] = [];
  let comparedCount = 0;
  let seed = 0;
  let uncovered = uncoveredVersions(release, []).filter((version) => suiteOf(version) === suite);
  for (; seed < (uncovered.length > 0 ? MAX_SEED_COUNT : SEED_COUNTS[suite]) || performance.now() < untilMs; seed++) {
    const run = await playInLockstep(brokers, await randomScript(release, seed, suite));
    for (const difference of run.differences) {
      if (isKnown(difference) || reported.has(kindOf(difference))) continue;
      reported.add(kindOf(difference));
      const shortest = await shrink(brokers, difference);
      const note = shortest === difference.history ? ' (not repeated by a shorter sequence)' : '';
      checks.check(`seed ${seed}: ${difference.text}${note}`, formatTranscript(shortest));
    }
    const left = uncoveredVersions(release, run.compared).filter((version) => uncovered.includes(version));
    if (seed < SEED_COUNTS[suite] || left.length < uncovered.length) transcripts.push(run.transcript);
    uncovered = left;
    comparedCount += run.compared.length;
  }
  if (records) writeTranscripts(release, suite, transcripts);
  printLine(`  Compared ${comparedCount} responses in ${seed} sequences.`);
  checks.check('every advertised version is covered', uncovered.join(', ') || null);
  if (reported.size === 0) checks.check('the responses differ only in the known ways', null);
}

function suiteOf(version: string): Suite {
  if (version.includes('Quotas')) return 'quotas';
  return version.includes('Share') ? 'share' : 'general';
}

/**
 * Removes ever smaller runs of requests for as long as the brokers still show the difference. Shrinking the generator's
 * choices instead would change the later requests, which depend on earlier responses.
 */
async function shrink(brokers: Brokers, difference: Difference): Promise<Transcript> {
  const untilMs = performance.now() + SHRINK_MS;
  let shortest = difference.history;
  for (let size = shortest.length - 1; size >= 1; size = Math.floor(size / 2)) {
    for (let from = shortest.length - 1 - size; from >= 0 && performance.now() < untilMs; from -= size) {
      const requests = shortest.toSpliced(from, size).map(({ request }) => request);
      const { differences } = await playInLockstep(brokers, requests.values());
      shortest = differences.find((other) => kindOf(other) === kindOf(difference))?.history ?? shortest;
    }
  }
  return shortest;
}
