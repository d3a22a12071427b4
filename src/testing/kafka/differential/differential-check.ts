import type { Release } from '../../../engine/kernel/release.ts';
import { printLine, type Checks } from '../report.ts';
import { compare, kindOf, uncoveredVersions, type Comparison, type Difference } from './compare.ts';
import { isKnown } from './known-differences.ts';
import { randomScript } from './random-script.ts';
import type { RealBroker } from './real-broker.ts';
import { withKafka } from './start-kafka.ts';
import { formatTranscript, writeTranscripts, type Request, type Transcript } from './transcript.ts';

const SEED_COUNT = 70;
const PATIENCE_MS = 15;
const RETRY_PATIENCE_MS = 60;
const MAX_RETRIES = 5;
const SHRINK_MS = 10_000;

interface Options {
  readonly release: Release;
  readonly folder: string;
  /** Further seeds follow the fixed ones until this time has passed. */
  readonly minutes: number;
  readonly records: boolean;
}

/** Sends random sequences to Kafka and Highwater, and reports each kind of difference that is not in the known list. */
export function checkResponses({ release, folder, minutes, records }: Options, checks: Checks): Promise<void> {
  return withKafka(release, folder, async (kafka) => {
    const untilMs = performance.now() + minutes * 60_000;
    const reported = new Set<string>();
    const isNew = (difference: Difference): boolean => !isKnown(difference) && !reported.has(kindOf(difference));
    const [transcripts, compared]: [Transcript[], Request[]] = [[], []];
    let [sentCount, retryCount] = [0, 0];
    for (let seed = 0; seed < SEED_COUNT || performance.now() < untilMs; seed++) {
      let run = await playSeed(kafka, seed, PATIENCE_MS);
      // On a busy machine a slow response looks like a blocked one, and Kafka's random member ids can decide a leader or an assignment.
      for (let i = 0; i < MAX_RETRIES && run.differences.some(isNew); i++, retryCount++)
        run = await playSeed(kafka, seed, RETRY_PATIENCE_MS);
      for (const difference of run.differences) {
        if (!isNew(difference)) continue;
        reported.add(kindOf(difference));
        checks.check(
          `seed ${seed}: ${difference.text}`,
          formatTranscript(await shrink(kafka, run.transcript, difference)),
        );
      }
      if (seed < SEED_COUNT) transcripts.push(run.transcript);
      compared.push(...run.compared);
      sentCount += run.transcript.length;
    }
    if (records) writeTranscripts(release, transcripts);
    printLine(
      `  Compared the responses to ${compared.length} of ${sentCount} requests, with ${retryCount} retries of a sequence.`,
    );
    printLine(`  Advertised versions not covered: ${uncoveredVersions(release, compared).join(', ') || 'none'}.`);
    if (reported.size === 0) checks.check('the responses differ only in the known ways', null);
  });
}

async function playSeed(
  kafka: RealBroker,
  seed: number,
  patienceMs: number,
): Promise<Comparison & { transcript: Transcript }> {
  const transcript = await kafka.play(randomScript(kafka.release, seed), patienceMs);
  return { transcript, ...compare(kafka.release, transcript) };
}

/** Removes ever smaller runs of requests for as long as both brokers still show the difference. */
async function shrink(kafka: RealBroker, transcript: Transcript, difference: Difference): Promise<Transcript> {
  const untilMs = performance.now() + SHRINK_MS;
  let shortest = transcript.slice(0, difference.index + 1);
  for (let size = shortest.length - 1; size >= 1; size = Math.floor(size / 2)) {
    for (let from = shortest.length - 1 - size; from >= 0 && performance.now() < untilMs; from -= size) {
      const requests = shortest.toSpliced(from, size).map(({ request }) => request);
      const played = await kafka.play(requests.values(), 2 * PATIENCE_MS);
      if (compare(kafka.release, played).differences.some((other) => kindOf(other) === kindOf(difference)))
        shortest = [...played];
    }
  }
  return shortest;
}
