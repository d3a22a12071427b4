import { sendDelayOf, type SendDelay } from '../../projection/producer/send-delay.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { drawnSender, shownSender } from '../../app/store/shown-producer.ts';
import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import type { NarrationInput, Report, ReportText } from '../../projection/story/narration/report.ts';
import type { SealedBatch, SenderView, SentBatch } from '../../projection/producer/sender-view.ts';
import type { StoryCause } from '../../projection/story/story-view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { chooseReport, type CloseUpReport } from './close-up-report.ts';

type Strings = PanelDictionary['producerReports'];

/** A restart has the headline for this long. */
const RESTART_US = 5_000_000;
/** The usual reason for sending is taken from the batches of this long ago at most. */
const USUAL_US = 15_000_000;
const FENCING_ERRORS: readonly (string | null | undefined)[] = ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH'];

interface ProducerReport extends Omit<CloseUpReport, 'about'> {
  readonly kinds: readonly ReportSubject['kind'][];
}

interface Context {
  readonly sender: SenderView;
  readonly name: string;
  readonly nowUs: number;
  readonly cause: StoryCause | null;
  readonly delay: SendDelay | null;
  readonly strings: Strings;
}

/** Returns what the narrator says on Producer, given what it would say of the cluster. */
export function producerReport(
  state: PlaygroundState,
  input: NarrationInput,
  ofCluster: Report,
  strings: Strings,
): Report {
  const sender = drawnSender(state);
  if (sender === null || (sender.inside === null && !sender.isReal)) return ofCluster;
  const { view, stageStory } = state;
  const isPaused = [...view.producers, ...view.consumers].some(
    ({ host, process }) => host === sender.host && process === 'paused',
  );
  if (isPaused) return ofCluster;
  const context = {
    sender,
    name: shownSender(state)?.name ?? sender.host,
    nowUs: view.nowUs,
    cause: stageStory?.cause ?? null,
    delay: sendDelayOf(view, sender.host),
    strings,
  };
  const isOfUser = stageStory?.record?.isMine === true;
  const reports = [
    ...restartReports(context),
    ...troubleReports(context),
    ...(isOfUser ? followedReports(context) : []),
    ...stateReports(context),
  ].map(({ kinds, ...report }) => ({
    ...report,
    // The expected sequence number belongs to a partition's leader.
    about: kinds.map((kind) => (kind === 'nextSequence' ? { kind } : { kind, host: sender.host })),
  }));
  return chooseReport(state, input, ofCluster, reports);
}

function event(text: ReportText, atUs: number, ...kinds: ProducerReport['kinds']): ProducerReport {
  return { ...text, atUs, rank: 'event', kinds };
}

function routine(text: ReportText, ...kinds: ProducerReport['kinds']): ProducerReport {
  return { ...text, atUs: 0, rank: 'routine', kinds };
}

function restartReports({
  sender: { inside, configs },
  name,
  nowUs,
  cause,
  strings,
}: Context): readonly ProducerReport[] {
  if (inside?.closing === 'restart')
    return [
      event(strings.closing(name, inside.heldCount), cause?.type === 'alterProducer' ? cause.atUs : 0, 'machine'),
    ];
  const restart = inside?.restart ?? null;
  return restart !== null && nowUs < restart.atUs + RESTART_US
    ? [event(strings.restarted(name, restart, configs?.isIdempotent === true), restart.atUs, 'machine')]
    : [];
}

/** Returns the reports on fencing, retries, failures and a full buffer, the most important first. */
function troubleReports({
  sender: { rows, lanes, inside, identity, failure: unplaced },
  name,
  delay,
  strings,
}: Context): readonly ProducerReport[] {
  const verdicts = lanes.flatMap(({ brokerId, partitions }) =>
    partitions.flatMap(({ key, verdict }) => {
      if (verdict === null || verdict.kind === 'rejected') return [];
      const text =
        verdict.kind === 'duplicate'
          ? strings.duplicate(brokerId, verdict.sequences)
          : strings.storedAgain(brokerId, key);
      return [event(text, verdict.atUs, 'nextSequence', 'inFlight')];
    }),
  );
  const retries = lanes.flatMap(({ requests }) =>
    requests.flatMap(({ batches, sentUs }) =>
      batches
        .filter(({ retryCount }) => retryCount > 0)
        .map(({ key, sequences }) => event(strings.retry(key, sequences), sentUs, 'inFlight')),
    ),
  );
  const failures = [...rows, { key: null, failure: unplaced }].flatMap(({ key, failure }) =>
    failure === null
      ? []
      : [event(strings.failed(key, failure.recordCount, failure.error), failure.atUs, 'batches', 'buffer')],
  );
  return [
    ...(identity !== null && FENCING_ERRORS.includes(inside?.fatalError)
      ? [event(strings.fenced(name, identity.producerEpoch), 0, 'producerEpoch')]
      : []),
    ...verdicts,
    ...failures,
    ...(delay === null && inside?.blocked?.on === 'memory' ? [event(strings.blocked, 0, 'buffer')] : []),
    ...retries,
  ];
}

function followedReports({ sender: { rows, lanes }, cause, strings }: Context): readonly ProducerReport[] {
  if (cause?.type !== 'produce') return [];
  const isFollowed = ({ followed }: SealedBatch): boolean => followed !== null;
  const lingering = rows.filter(
    ({ open, wait }) => wait?.kind === 'linger' && open?.records.some((record) => record.isFollowed) === true,
  );
  return [
    ...lingering.map(({ key }) => event(strings.waiting(key), cause.atUs, 'batches', 'buffer')),
    ...lanes.flatMap(({ brokerId, requests }) =>
      requests.flatMap(({ batches, sentUs }) =>
        batches
          .filter(isFollowed)
          .map(({ recordCount }) =>
            event(strings.inFlight(brokerId, recordCount, batches.length), sentUs, 'inFlight', 'batches'),
          ),
      ),
    ),
  ];
}

function stateReports(context: Context): readonly ProducerReport[] {
  const { sender, name, delay, strings } = context;
  const { rows, lanes, inside, configs } = sender;
  if (inside === null || configs === null) return [routine(strings.real(name), 'batches')];
  // A busy producer reaches the limit for a moment in every round trip.
  const stuck = lanes.find(
    ({ brokerId, requests }) =>
      requests.length >= configs.maxInFlight &&
      rows.some(({ leader, wait, closedCount }) => leader === brokerId && wait?.kind === 'broker' && closedCount > 1),
  );
  const { placement, heldCount } = inside;
  return [
    ...(delay?.on ? [routine(strings.delayed[delay.on](delay.percent), 'buffer')] : []),
    ...(stuck === undefined ? [] : [routine(strings.noRoom(stuck.brokerId, stuck.requests.length), 'inFlight')]),
    routine(usualText(context), 'batches'),
    // These are shown only beside a lesson's paragraph that is about them.
    ...(placement?.rule === 'sticky' && placement.recordKey === null
      ? [routine(strings.sticky(placement.key), 'partitioner')]
      : []),
    ...(heldCount === 0 ? [] : [routine(strings.held(heldCount), 'buffer')]),
    ...lanes.flatMap(({ brokerId, partitions }) =>
      partitions.flatMap(({ key, expected }) =>
        expected === null ? [] : [routine(strings.expects(brokerId, key, expected.sequence), 'nextSequence')],
      ),
    ),
  ];
}

/** Names the reason for which most of the recent batches were sent, so that the headline stays while they alternate. */
function usualText({ sender: { rows, configs }, nowUs, strings }: Context): ReportText {
  const recent = rows
    .flatMap(({ sent }) => sent)
    .filter(({ atUs, isCurrent }) => isCurrent && atUs > nowUs - USUAL_US)
    .sort((a, b) => b.atUs - a.atUs);
  const countOf = (reason: SentBatch['reason']): number => recent.filter((batch) => batch.reason === reason).length;
  const [last] = recent;
  if (last === undefined || Math.max(countOf('linger'), countOf('full')) <= countOf('late')) return strings.idle;
  const figures = { recordCount: last.recordCount, waitedUs: last.waitedUs ?? 0 };
  if (countOf('full') > countOf('linger')) return strings.bySize(figures);
  if (configs?.lingerMs === 0) return strings.atOnce;
  const { headline, detail } = strings.byTime(figures);
  return { headline, detail: countOf('sameBroker') === 0 ? detail : `${detail} ${strings.sameBroker}` };
}
