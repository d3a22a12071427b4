import { useEffect, useState } from 'react';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import type { MetadataLogView, MetadataRow } from '../../../projection/metadata-log/metadata-log-view.ts';
import { summarizeRecord } from '../../i18n/summarize-record.ts';

/** Shows a controller's metadata log, or the active controller's, as decoded records, and subscribes only while it is mounted. */
export function MetadataPanel({ host }: { readonly host: string | null }) {
  const { session } = usePage().playground;
  const strings = usePanelStrings().metadata;
  const log = usePlayground((state) => state.metadataLog);
  const [hidesRoutine, setHidesRoutine] = useState(true);
  useEffect(() => {
    session.watchMetadataLog({ host, hidesRoutine });
    return () => session.watchMetadataLog(null);
  }, [session, host, hidesRoutine]);
  return (
    <div className="stack metadata-log">
      <section className="sec">
        <h3 className="mono">__cluster_metadata</h3>
        <label className="note">
          <input
            type="checkbox"
            checked={hidesRoutine}
            onChange={(event) => setHidesRoutine(event.currentTarget.checked)}
          />
          {strings.hideRoutine}
        </label>
      </section>
      {log === undefined ? null : log === null ? (
        <p className="empty">{host === null ? strings.noController : strings.down(host)}</p>
      ) : (
        <Records log={log} />
      )}
    </div>
  );
}

function Records({ log }: { readonly log: MetadataLogView }) {
  const strings = usePanelStrings().metadata;
  const { rows, highWatermark } = log;
  const isKnown = highWatermark >= 0;
  const uncommitted = rows.filter(({ offset }) => isKnown && offset >= highWatermark);
  return (
    <section className="sec">
      <p className="note first">{strings.source(log.nodeId)}</p>
      {uncommitted.map((row) => (
        <Row key={row.offset} row={row} status="uncommitted" />
      ))}
      <p className="metadata-watermark">
        {isKnown ? (
          <>
            <b>{strings.highWatermark(highWatermark)}</b>
            <i />
            <span>{strings.committedBelow}</span>
          </>
        ) : (
          strings.noHighWatermark
        )}
      </p>
      {rows.slice(uncommitted.length).map((row) => (
        <Row key={row.offset} row={row} status={isKnown ? 'committed' : 'unknown'} />
      ))}
      {log.olderCount === 0 ? null : <p className="note">{strings.older(log.olderCount)}</p>}
      {log.logStartOffset === 0 ? null : <p className="note">{strings.inSnapshot(log.logStartOffset)}</p>}
    </section>
  );
}

function Row({ row, status }: { readonly row: MetadataRow; readonly status: 'committed' | 'uncommitted' | 'unknown' }) {
  const strings = usePanelStrings().metadata;
  return (
    <details className={`metadata-record ${status}`}>
      <summary>
        <span className="offset">{row.offset}</span>
        <small>
          {row.record.type}
          {status === 'uncommitted' ? <em>{strings.uncommitted}</em> : null}
        </small>
        <span>{summarizeRecord(strings.records, row)}</span>
      </summary>
      <p className="note">{strings.writtenInEpoch(row.epoch)}</p>
      <code>{row.json}</code>
    </details>
  );
}
