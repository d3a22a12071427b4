import { useMemo } from 'react';
import type { DisplayEvent } from '../../../projection/view.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { narrate } from '../../../projection/narration/narrate.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { clockText } from '../../layout/timeline-layout.ts';
import { NarratedSentence } from '../../narrator/NarratedSentence.tsx';
import { FileName } from './FileName.tsx';

const ABOUT_DISKS: readonly DisplayEvent['type'][] = [
  'ProcessKilled',
  'PoweredOff',
  'PoweredOn',
  'BrokerStarting',
  'BrokerStopped',
  'LogRecovered',
  'LogTruncated',
  'LogDirFailed',
  'SegmentRolled',
  'SegmentsDeleted',
  'LogCleaned',
  'LogCleaningAborted',
  'LogUncleanable',
  'LogStartOffsetIncremented',
  'PageCorrupted',
  'DiskFailed',
  'DiskFilled',
  'DiskFreed',
  'DiskBroken',
  'DiskReplaced',
  'DiskHealed',
];
const SHOWN = 6;

/** Lists the disk's recent events, newest first, such as power cuts and log recovery. */
export function DiskEvents({ host }: { readonly host: string }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const events = usePlayground((state) => state.view.events);
  const entry = useMemo(() => {
    const own = events.filter((one) => one.host === host && ABOUT_DISKS.includes(one.event.type));
    return own
      .slice(-SHOWN)
      .reverse()
      .map((one) => ({ one, sentence: narrate(servers, language, one) }));
  }, [servers, events, host, language]);
  return (
    <div className="disk-events">
      <h3>{strings.files.lately}</h3>
      {entry.length === 0 ? <p className="dim">{strings.files.nothingYet}</p> : null}
      <ol className="stack">
        {entry.map(({ one, sentence }) => (
          <li key={one.id}>
            <span className="mono">{clockText(one.atUs, 'millis')}</span>
            <p>
              <NarratedSentence sentence={sentence} />
            </p>
            <Details event={one.event} />
          </li>
        ))}
      </ol>
    </div>
  );
}

/** Shows the bytes lost per file in a power cut, or the details of a recovery. */
function Details({ event }: { readonly event: DisplayEvent }) {
  const { files } = useStrings();
  switch (event.type) {
    case 'PoweredOff':
      return event.lostFiles.length === 0 ? null : (
        <ul className="lost-files" aria-label={files.lostFiles}>
          {event.lostFiles.map((path, i) => (
            <li key={path}>
              <FileName name={path} />
              <span>−{byteSize(event.lostFileBytes[i] ?? 0)}</span>
              {event.tornFiles.includes(path) ? <em>{files.torn}</em> : null}
            </li>
          ))}
        </ul>
      );
    case 'BrokerStarting':
      return event.logCount === 0 ? null : (
        <p className="dim">{event.cleanShutdownFound ? files.cleanStart : files.uncleanStart}</p>
      );
    case 'LogRecovered':
      return event.segments.length === 0 ? null : <p className="dim">{files.rebuilt(event.segments.length)}</p>;
    default:
      return null;
  }
}
