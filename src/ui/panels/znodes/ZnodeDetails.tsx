import { useEffect, useRef, useState } from 'react';
import { formattedText } from '../../../projection/znodes/znode-text.ts';
import type {
  SessionRow,
  TransactionRow,
  TransactionStep,
  ZnodeRow,
  ZnodesHead,
} from '../../../projection/znodes/znodes-view.ts';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle } from '../../context/palette-handles.ts';
import { Pairs } from '../../components/Pairs.tsx';
import { useTallest } from '../../interactions/use-tallest.ts';
import { clockText } from '../../layout/timeline-layout.ts';
import { purposeOf } from './znode-purpose.ts';
import { clientName, zxidText } from './znode-text.ts';

interface ZnodeDetailsProps {
  readonly head: ZnodesHead;
  readonly path: string;
  /** Null if the znode does not exist on this server. */
  readonly row: ZnodeRow | null;
  readonly onChoose: (path: string) => void;
}

/** Shows the selected znode's purpose, data, owner and watchers, and the server's latest transactions. */
export function ZnodeDetails({ head, path, row, onChoose }: ZnodeDetailsProps) {
  const strings = usePanelStrings();
  const purpose = strings.znodes.purposes[purposeOf(path)];
  return (
    <div className="znode-about">
      <div key={path} className="stack">
        <section className="sec">
          <h3 className="mono znode-path">{path}</h3>
          {purpose === '' ? null : <p className="znode-purpose">{purpose}</p>}
          {row === null ? <p className="dim">{strings.znodes.notThere(path)}</p> : <Content row={row} />}
        </section>
        {row === null || row.stat === null ? null : (
          <section className="sec">
            <Stat row={row} head={head} />
          </section>
        )}
        <Watchers row={row} />
        <section className="sec">
          <h3>{strings.znodes.changes}</h3>
          <ol className="stack znode-changes">
            {head.transactions.map((transaction) => (
              <Transaction key={transaction.zxid} transaction={transaction} onChoose={onChoose} />
            ))}
          </ol>
        </section>
      </div>
    </div>
  );
}

function Content({ row }: { readonly row: ZnodeRow }) {
  const strings = usePanelStrings();
  const [isRaw, setRaw] = useState(false);
  const { presence } = row;
  const leaderHas = useLasts(row.leaderHas !== null) ? row.leaderHas : null;
  const isFormatted = formattedText(row.data) !== row.data;
  const turn = (): void => setRaw(!isRaw);
  usePaletteHandle('rawData', isFormatted ? { isOn: isRaw, turn } : null);
  const textOf = (data: string): string => (data === '' ? strings.znodes.noData : isRaw ? data : formattedText(data));
  return (
    <>
      <p className="znode-data-head">
        {presence === 'here' ? (
          strings.znodes.data
        ) : (
          <span className={presence === 'gone' ? 'znode-mark out' : 'znode-mark stale'}>
            {strings.znodes.presence[presence]}
          </span>
        )}
        {isFormatted ? (
          <button type="button" className="link" aria-pressed={isRaw} onClick={turn}>
            {isRaw ? strings.znodes.formatted : strings.znodes.raw}
          </button>
        ) : null}
      </p>
      {presence === 'awaited' ? null : (
        <pre className={`znode-data${isRaw ? ' raw' : ''}`} aria-label={strings.znodes.data}>
          {textOf(row.data)}
        </pre>
      )}
      {leaderHas === null ? null : leaderHas === 'deleted' ? (
        <p className="znode-mark stale">{strings.znodes.leaderDeleted}</p>
      ) : (
        <>
          <p className="znode-mark stale">{strings.znodes.leaderHas(leaderHas.version)}</p>
          <pre className="znode-data stale">{textOf(leaderHas.data)}</pre>
        </>
      )}
    </>
  );
}

const LASTS_MS = 1500;

/** Every write reaches the leader slightly earlier, so during playback only a lasting difference is shown. */
function useLasts(differs: boolean): boolean {
  const isPlaying = usePlayground(isTimeAdvancing);
  const [hasLasted, setLasted] = useState(false);
  const lasts = differs && (hasLasted || !isPlaying);
  if (lasts !== hasLasted) setLasted(lasts);
  useEffect(() => {
    if (!differs) return undefined;
    const timer = setTimeout(() => setLasted(true), LASTS_MS);
    return () => clearTimeout(timer);
  }, [differs]);
  return lasts;
}

function Stat({ row, head }: { readonly row: ZnodeRow; readonly head: ZnodesHead }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = usePanelStrings();
  const { fields } = strings.znodes;
  const { stat } = row;
  if (stat === null) return null;
  const session = head.sessions.find((one) => one.sessionId === stat.ephemeralOwner) ?? null;
  const facts: readonly (readonly [string, string | number])[] = [
    [fields.version, stat.version],
    [fields.cversion, stat.cversion],
    [fields.children, stat.numChildren],
    [fields.czxid, zxidText(stat.czxid)],
    [fields.mzxid, zxidText(stat.mzxid)],
    [fields.pzxid, zxidText(stat.pzxid)],
    [fields.changed, clockText(row.changedAtUs ?? 0, 'millis')],
    ...(stat.ephemeralOwner === null
      ? []
      : [
          [
            fields.owner,
            strings.znodes.sessionOf(clientName(servers, strings, session?.client ?? null), stat.ephemeralOwner),
          ] as const,
        ]),
  ];
  return (
    <>
      <Pairs rows={facts.map(([name, value]) => [name, value, 'mono'])} />
      {session === null || row.presence === 'gone' ? null : <SessionEnd session={session} />}
    </>
  );
}

/** Shows the time until an ephemeral znode expires if its owner sends nothing more. */
function SessionEnd({ session }: { readonly session: SessionRow }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = usePanelStrings();
  const { expiresUs } = session;
  const seconds = usePlayground((state) =>
    expiresUs === null ? null : Math.max(0, Math.ceil((expiresUs - state.view.nowUs) / 1_000_000)),
  );
  return (
    <p className="note">
      {seconds === null
        ? strings.znodes.sessionStays
        : strings.znodes.sessionEnds(clientName(servers, strings, session.client), seconds)}
    </p>
  );
}

function Watchers({ row }: { readonly row: ZnodeRow | null }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = usePanelStrings();
  const watchers = row?.watchers ?? [];
  const section = useRef<HTMLElement>(null);
  useTallest(section);
  return (
    <section ref={section} className="sec">
      <h3>{strings.znodes.watchers}</h3>
      <p className="note first">{strings.znodes.watchNote}</p>
      {watchers.length === 0 ? (
        <p className="dim">{strings.znodes.noWatchers}</p>
      ) : (
        <ul className="stack plain-list">
          {watchers.map((watcher) => (
            <li key={`${watcher.client} ${watcher.list}`}>
              <span>{`${clientName(servers, strings, watcher.client)}: ${strings.znodes.watches[watcher.list]}`}</span>
              <span className="dim">{strings.znodes.through(watcher.server)}</span>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Transaction({
  transaction,
  onChoose,
}: {
  readonly transaction: TransactionRow;
  readonly onChoose: (path: string) => void;
}) {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = usePanelStrings();
  // Hide the controller epoch check, which is part of every controller write.
  const steps = transaction.steps.filter((step) => step.type !== 'check');
  return (
    <li title={zxidText(transaction.zxid)}>
      <span className="mono">{clockText(transaction.atUs, 'millis')}</span>
      <span>
        {clientName(servers, strings, transaction.client)}{' '}
        {(steps.length === 0 ? transaction.steps : steps).map((step, i) => (
          <Step key={i} step={step} onChoose={onChoose} />
        ))}
      </span>
    </li>
  );
}

function Step({ step, onChoose }: { readonly step: TransactionStep; readonly onChoose: (path: string) => void }) {
  const { steps } = usePanelStrings().znodes;
  const text =
    step.type === 'setData'
      ? steps.setData(step.version)
      : step.type === 'refused'
        ? steps.refused(step.error)
        : step.type === 'closeSession' && step.expired
          ? steps.expired
          : steps[step.type];
  const paths = step.type === 'closeSession' ? step.paths : 'path' in step ? [step.path] : [];
  return (
    <span className="znode-step">
      {text}
      {paths.map((path) => (
        <button key={path} type="button" className="link mono" onClick={() => onChoose(path)}>
          {path}
        </button>
      ))}
    </span>
  );
}
