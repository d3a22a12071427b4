import type { Hardware } from '../../engine/kernel/hardware.ts';
import { byteRateText, figureText, percentText } from '../../projection/load/figure-text.ts';
import { arithmeticOf, busiestGauge, shareOfPart, type Arithmetic } from '../../projection/load/finding.ts';
import type { Bottleneck, GaugePart, LoadFigures } from '../../projection/load-view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';

type Strings = PanelDictionary['load'];

/** What the figures of a run under load mean. The headline is `claim`, a colon and `figures`. */
export interface LoadText {
  readonly claim: string;
  /** The bottleneck, as `claim` names it. */
  readonly limit: string | null;
  readonly figures: string;
  readonly cause: string;
  readonly effect: string;
}

/** A card that is this busy counts as completely full, or as nearly full. */
const BRIMFUL = 0.97;
const NEARLY_FULL = 0.85;
/** With more of its records acknowledged, a producer that is held back is only working off its backlog. */
const SHORTFALL = 0.95;

export function loadTextOf(figures: LoadFigures, hardware: Hardware, strings: Strings): LoadText {
  const { bottleneck } = figures;
  if (bottleneck === null) return keepingUp(figures, strings);
  const arithmetic = arithmeticOf(figures, bottleneck, hardware);
  const [sum, ownCause] = explanationOf(arithmetic, bottleneck, strings);
  const cause = arithmetic.kind !== 'move' && isMoving(figures) ? `${ownCause} ${strings.causes.moving}` : ownCause;
  const effect = effectOf(figures, bottleneck, strings);
  if (arithmetic.kind === 'stalled') {
    const isProducer = figures.producers.some(({ host }) => host === bottleneck.client);
    return {
      claim: strings.isStalled(bottleneck.client),
      limit: null,
      figures: isProducer ? strings.stalled : strings.stalledReader,
      cause,
      effect,
    };
  }
  const limit =
    arithmetic.kind === 'buffer'
      ? strings.clientLimits.buffer(bottleneck.client)
      : limitName(figures, bottleneck, strings);
  return {
    claim: limit === null ? strings.noBottleneck : strings.bottleneckIs(limit),
    limit,
    figures: sum,
    cause,
    effect,
  };
}

function keepingUp(figures: LoadFigures, strings: Strings): LoadText {
  const offered = figures.producers.reduce((sum, { offeredPerSecond }) => sum + offeredPerSecond, 0);
  const busiest = busiestGauge(figures.brokers);
  const producer = figures.producers.toSorted((a, b) => b.cpuUse - a.cpuUse)[0];
  const ids = figures.brokers.filter(({ host }) => host === busiest?.host).map(({ brokerId }) => brokerId);
  const cause =
    busiest === null
      ? ''
      : producer !== undefined && producer.cpuUse > busiest.use
        ? strings.busiest(strings.clientLimits.producerCpu(producer.host), percentText(producer.cpuUse))
        : strings.busiest(strings.limits[busiest.resource](ids, false), percentText(busiest.use));
  const sum = offered === 0 ? strings.arithmetic.idle : strings.arithmetic.keepsUp(figureText(offered));
  // More load would slow the move down.
  const effect = isMoving(figures) ? strings.stillMoving : strings.raiseLoad;
  return { claim: strings.noBottleneck, limit: null, figures: sum, cause, effect };
}

function isMoving({ links }: LoadFigures): boolean {
  return links.some(({ kind }) => kind === 'move');
}

/** A quota is set on purpose, so it is not called a bottleneck. */
function limitName({ brokers }: LoadFigures, { limit, hosts, client }: Bottleneck, strings: Strings): string | null {
  if (limit === 'quota' || limit === 'stalled') return null;
  if (limit === 'producerCpu' || limit === 'consumerProcessing' || limit === 'clientRoundTrip')
    return strings.clientLimits[limit](client);
  const ids = brokers.filter(({ host }) => hosts.includes(host)).map(({ brokerId }) => brokerId);
  return strings.limits[limit](ids, ids.length > 1 && ids.length === brokers.length);
}

function explanationOf(
  facts: Arithmetic,
  { client }: Bottleneck,
  { arithmetic, causes }: Strings,
): readonly [figures: string, cause: string] {
  switch (facts.kind) {
    case 'copies': {
      const { followerCount, readerCount, eachBytesPerSecond, capacityBytesPerSecond, use } = facts;
      const [each = '', capacity = ''] = [eachBytesPerSecond, capacityBytesPerSecond].map(byteRateText);
      return [
        arithmetic.copies(
          followerCount + readerCount,
          each,
          capacity,
          use >= BRIMFUL ? 'full' : use >= NEARLY_FULL ? 'nearly' : 'most',
        ),
        causes.copies(followerCount, readerCount),
      ];
    }
    case 'move': {
      const { brokerId, use, capacityBytesPerSecond: capacity } = facts;
      return [arithmetic.move(byteRateText(use * capacity), brokerId, byteRateText(capacity)), causes.move];
    }
    case 'card': {
      const { parts, use, side, capacityBytesPerSecond: capacity } = facts;
      const rateOf = (kind: GaugePart['kind']): string | null => {
        const share = shareOfPart(parts, kind);
        return share === 0 ? null : byteRateText(share * capacity);
      };
      return [
        arithmetic.card(byteRateText(use * capacity), byteRateText(capacity)),
        side === 'networkIn'
          ? causes.networkIn(rateOf('producers'), rateOf('followers'))
          : causes.networkOut(rateOf('followers'), rateOf('consumers')),
      ];
    }
    case 'requests': {
      const { requestsPerSecond, requestMs, use, threadCount, fetchesPerRecord } = facts;
      return [
        arithmetic.requests(figureText(requestsPerSecond), figureText(requestMs), percentText(use), threadCount),
        fetchesPerRecord === null ? causes.requests : causes.unbatched(fetchesPerRecord),
      ];
    }
    case 'disk': {
      const { writing, reading, readers } = facts;
      const ofReads = readers.length === 0 ? causes.diskReads : causes.replay(readers);
      return [
        arithmetic.disk(percentText(writing), percentText(reading)),
        reading > writing / 4 ? ofReads : causes.diskWrites,
      ];
    }
    case 'producerCpu':
    case 'consumerProcessing':
      return [
        arithmetic.perRecord(figureText(facts.recordsPerSecond), figureText(facts.recordMs), percentText(facts.use)),
        causes[facts.kind],
      ];
    case 'quota':
      return [
        arithmetic.quota(client, facts.bytesPerSecond === null ? null : byteRateText(facts.bytesPerSecond)),
        causes.quota,
      ];
    case 'buffer':
      return [arithmetic.buffer(facts.batchCount, facts.partitionCount), causes.buffer];
    case 'stalled':
      return ['', ''];
    default:
      return [
        facts.waitMs === null ? arithmetic.longestWait : arithmetic.wait(figureText(facts.waitMs)),
        causes[facts.kind],
      ];
  }
}

function effectOf({ producers, consumers }: LoadFigures, { client }: Bottleneck, strings: Strings): string {
  const producer = producers.find(({ host }) => host === client);
  if (producer === undefined) {
    const { lag = 0, lagTrend } = consumers.find(({ host }) => host === client) ?? {};
    return (lagTrend === 'rising' ? strings.fallingBehind : strings.behind)(client, figureText(lag));
  }
  const { acknowledgedPerSecond: acknowledged, offeredPerSecond: offered, setup } = producer;
  if (acknowledged >= SHORTFALL * offered) return strings.backlog(client);
  const shortfall = setup.acks === 0 ? strings.shortfallWithoutAcks : strings.shortfall;
  return shortfall(figureText(acknowledged), figureText(offered), producers.length > 1 ? client : null);
}
