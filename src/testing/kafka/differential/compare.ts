import type { Release } from '../../../engine/kernel/release.ts';
import { acceptedVersions } from '../../../engine/protocol/advertised-apis.ts';
import { API_KEYS, type ApiName } from '../../../engine/protocol/generated/apis.ts';
import { RELEASE_FEATURES, SHARE_WARM_UP } from './cluster-setup.ts';
import { identityOf } from './normalizer.ts';
import { SimulatedBroker } from './simulated-broker.ts';
import { formatValue, type Exchange, type Request, type Struct, type Transcript } from './transcript.ts';
import { isShareApi } from '../../../engine/protocol/api-handlers.ts';

export interface Difference {
  /** The index of the exchange that shows the difference. */
  readonly index: number;
  /** For example, `4.4 Heartbeat.errorCode: Kafka "NONE", Highwater "ILLEGAL_GENERATION" (v3)`. */
  readonly text: string;
  /** Kafka's transcript up to and including that exchange. */
  readonly history: Transcript;
}

/** After such a difference, both brokers still have the same state. */
const HARMLESS =
  /^(\w*Describe|List|Fetch|OffsetFetch|OffsetForLeaderEpoch|Metadata|FindCoordinator|ApiVersions|CreateTopics.topics.configs|ShareGroupHeartbeat.assignment)|^\S+(Message|recordErrors|protocolName|protocolType|logStartOffset):|Code: Kafka "(?!NONE)\w+", Highwater "(?!NONE)/;

/** The differences between the two brokers' responses to one sequence of requests. */
export class Comparison {
  /** Kafka's side of the sequence. */
  readonly transcript: Exchange[] = [];
  readonly differences: Difference[] = [];
  /** The requests whose responses were compared. */
  readonly compared: Request[] = [];
  /** Whether the brokers' states may differ, which would make further comparisons meaningless. */
  hasDiverged = false;
  private readonly release: Release;

  constructor(release: Release) {
    this.release = release;
  }

  add(theirs: Exchange, ours: Exchange['responses']): void {
    const index = this.transcript.push(theirs) - 1;
    for (const { request } of this.transcript) {
      const { id, api, version } = request;
      if (!(id in theirs.responses || id in ours)) continue;
      this.compared.push(request);
      for (const text of differencesAt(api, theirs.responses[id], ours[id])) {
        this.differences.push({ index, text: `${this.release} ${text} (v${version})`, history: [...this.transcript] });
        this.hasDiverged ||= !HARMLESS.test(text);
      }
    }
  }
}

/** Replays a recorded transcript of Kafka on Highwater, until their states may have diverged. */
export function compare(release: Release, transcript: Transcript): Comparison {
  const broker = SimulatedBroker.start(release);
  if (transcript.some(({ request }) => isShareApi(request.api))) broker.send(SHARE_WARM_UP);
  const comparison = new Comparison(release);
  for (const theirs of transcript) {
    if (comparison.hasDiverged) break;
    comparison.add(theirs, broker.send(theirs.request).responses);
  }
  return comparison;
}

function differencesAt(path: string, theirs: unknown, ours: unknown): string[] {
  if (theirs === ours) return [];
  if (Array.isArray(theirs) && Array.isArray(ours)) {
    if (theirs.length === ours.length) return theirs.flatMap((item, i) => differencesAt(path, item, ours[i]));
    const unmatched: unknown[] = ours.slice();
    const matched = theirs.flatMap((item) => {
      const at = unmatched.findIndex((other) => identityOf(other) === identityOf(item));
      return differencesAt(path, item, at < 0 ? undefined : unmatched.splice(at, 1)[0]);
    });
    return [...matched, ...unmatched.flatMap((item) => differencesAt(path, undefined, item))];
  }
  if (!isStruct(theirs) || !isStruct(ours))
    return [`${path}: Kafka ${formatValue(theirs)}, Highwater ${formatValue(ours)}`];
  // With different errors, the other fields differ as a matter of course.
  const keys = theirs['errorCode'] === ours['errorCode'] ? Object.keys(theirs) : ['errorCode'];
  return keys.flatMap((key) => differencesAt(`${path}.${key}`, theirs[key], ours[key]));
}

function isStruct(value: unknown): value is Struct {
  return typeof value === 'object' && value !== null;
}

/** Returns a key that is equal for differences that vary only in their numbers and names. */
export function kindOf({ text }: Difference): string {
  return text.replaceAll(/test-\w+|\d+/g, '_').slice(0, 160);
}

/** Returns the advertised versions that none of the requests has, such as `Fetch v4`. */
export function uncoveredVersions(release: Release, requests: readonly Request[]): string[] {
  const covered = new Set(requests.map(({ api, version }) => `${api} v${version}`));
  return (Object.keys(API_KEYS) as ApiName[])
    .flatMap((api) => {
      const [lowest, highest] = acceptedVersions(api, RELEASE_FEATURES[release]) ?? [0, -1];
      return Array.from({ length: highest - lowest + 1 }, (_, i) => `${api} v${lowest + i}`);
    })
    .filter((name) => !covered.has(name));
}
