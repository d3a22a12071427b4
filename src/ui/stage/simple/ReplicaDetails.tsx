import { isTaught } from '../../../app/store/selectors.ts';
import type { BrokerView, EpochSpan, ReplicaView } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { EpochStripes } from '../tank/Records.tsx';
import type { ShownDetails } from './shown-details.ts';
import { openLevel } from '../shared/open-level.ts';
import { useSubject } from '../shared/use-subject.ts';

interface ReplicaDetailsProps {
  readonly broker: BrokerView;
  readonly replica: ReplicaView;
  readonly details: ShownDetails;
  /** A narrow card has room only for the latest leader epoch. */
  readonly isWide: boolean;
}

/** Shows a replica's own high watermark, log end offset, unflushed records and leader epochs below its tank. */
export function ReplicaDetails({ broker, replica, details, isWide }: ReplicaDetailsProps) {
  if (!details.offsets && !details.epochs && !details.disk) return null;
  const unflushed = details.disk ? <Unflushed broker={broker} replica={replica} /> : null;
  const sharesLine = isWide && details.offsets && details.epochs;
  return (
    <div className="replica-details">
      {details.offsets ? (
        <p>
          <Offsets broker={broker} replica={replica} hasMarker={!details.isSwitchedOn} />
          {sharesLine ? unflushed : null}
        </p>
      ) : null}
      {details.epochs ? <Epochs replica={replica} isWide={isWide} /> : null}
      {unflushed === null || sharesLine ? null : <p>{unflushed}</p>}
    </div>
  );
}

type OfReplica = Pick<ReplicaDetailsProps, 'broker' | 'replica'>;

function Offsets({ broker, replica, hasMarker }: OfReplica & { readonly hasMarker: boolean }) {
  const { details } = useStrings().stage.simple;
  const { key, highWatermark, logEndOffset } = replica;
  const truncatedFrom = usePlayground(({ focus }) => {
    const end = focus?.key === key ? focus.replicas.find((row) => row.brokerId === broker.brokerId)?.formerEnd : null;
    return end?.isTruncated === true && end.offset > logEndOffset ? end.offset : null;
  });
  const watermarkSubject = useSubject({ kind: 'ownHighWatermark', key, host: broker.host });
  const endSubject = useSubject({ kind: 'logEnd', key, host: broker.host });
  // The line under the number matches the marker in the tank.
  const isMarked = hasMarker && (replica.role !== 'leader' || replica.committedOffset !== undefined);
  return (
    <>
      <span
        className={isMarked ? 'own-hw marked-in-tank' : 'own-hw'}
        title={details.highWatermarkHint}
        data-subject={watermarkSubject}
      >
        HW <b>{highWatermark}</b>
      </span>{' '}
      <span title={details.logEndHint} data-subject={endSubject}>
        LEO {truncatedFrom === null ? null : <s>{truncatedFrom}</s>} <b>{logEndOffset}</b>
      </span>{' '}
    </>
  );
}

function Unflushed({ broker, replica }: OfReplica) {
  const { store } = usePage().playground;
  const { simple } = useStrings().stage;
  const subject = useSubject({ kind: 'unflushed', key: replica.key, host: broker.host });
  const count = replica.logEndOffset - Math.max(replica.flushedOffset, replica.logStartOffset);
  // After a power cut, "all flushed" would deny the loss that the replica shows.
  const text = broker.process === 'off' ? simple.pageCacheErased : simple.notFlushed(count);
  if (!usePlayground((state) => isTaught(state, 'menus') && !state.uiState.isBareEmbed))
    return <small data-subject={subject}>{text}</small>;
  return (
    <button
      type="button"
      data-subject={subject}
      title={simple.details.inspectDisk(broker.brokerId)}
      onClick={({ currentTarget }) => openLevel(store, { level: 'disk', chosenBroker: broker.brokerId }, currentTarget)}
    >
      {text}
      <Icon name="chevronRight" size={9} />
    </button>
  );
}

function Epochs({ replica: { epochs }, isWide }: Pick<ReplicaDetailsProps, 'replica' | 'isWide'>) {
  const { details } = useStrings().stage.simple;
  const text = ({ epoch, startOffset }: EpochSpan): string => `${epoch} ${details.from(startOffset)}`;
  return (
    <p className="epochs" title={`${details.epochsHint}\n${epochs.map(text).join('\n')}`}>
      <small>{epochs.length === 0 ? details.noEpoch : isWide ? details.epochs : details.epoch}</small>{' '}
      {epochs.slice(isWide ? -2 : -1).map(({ epoch, startOffset }) => (
        <span key={epoch}>
          <svg width={4} height={12} aria-hidden="true">
            <EpochStripes epoch={epoch} boxes={[{ x: 0, y: 0, width: 4, height: 12 }]} />
          </svg>
          <b>{epoch}</b> <small>{details.from(startOffset)}</small>{' '}
        </span>
      ))}
    </p>
  );
}
