import { useEffect, useMemo, useState } from 'react';
import { createStore } from 'zustand/vanilla';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { nothingPainted, PageContext, usePage, usePlayground, useWords } from '../context/playground-context.tsx';
import { PortsContext, usePort } from '../context/ports.ts';
import { Icon } from '../components/Icon.tsx';
import { Stage } from '../stage/Stage.tsx';
import { branchName, differenceText } from './branch-words.ts';

const MOST_DIFFERENCES = 8;

/** Shows the compared branch at the same virtual time, with a list of differences. */
export function OtherFuture() {
  const isComparing = usePlayground((state) => state.compared !== null && state.time.comparedWith !== null);
  return isComparing ? <Other /> : null;
}

function Other() {
  const servers = usePlayground((state) => state.view.run.servers);
  const page = usePage();
  const words = useWords();
  const { session, store } = page.playground;

  const branch = usePlayground(({ time }) => time.branches.find((one) => one.id === time.comparedWith) ?? null);
  const open = usePlayground(({ time }) => time.branches.find((one) => one.id === time.openBranch) ?? null);
  const differences = usePlayground((state) => state.compared?.differences ?? null);
  /** If only one stage fits, the user switches between them. */
  const [seesOther, setSeesOther] = useState(false);
  const turn = (): void => setSeesOther(!seesOther);
  usePort('otherFuture', { isOn: seesOther, turn });
  /** A read-only copy of the store that holds the compared branch's view. */
  const mirror = useMemo(() => createStore<PlaygroundState>(() => mirrored(store.getState())), [store]);
  useEffect(() => store.subscribe((state) => mirror.setState(mirrored(state))), [store, mirror]);
  const context = useMemo(
    () => ({ ...page, packets: nothingPainted(), playground: { ...page.playground, store: mirror } }),
    [page, mirror],
  );
  return (
    <section
      className={seesOther ? 'other-future seen' : 'other-future'}
      aria-label={branch === null ? words.time.compare : branchName(servers, words, branch)}
    >
      <div className="other-heading">
        <header>
          <b className="here">{open === null ? '' : words.time.hereIs(branchName(servers, words, open))}</b>
          <b className="there">{branch === null ? '' : words.time.thereIs(branchName(servers, words, branch))}</b>
          <button type="button" className="btn switch" onClick={turn}>
            {seesOther ? words.time.seeThis : words.time.seeOther}
          </button>
          <button
            type="button"
            className="btn icon ghost"
            onClick={() => session.compareWith(null)}
            aria-label={words.time.stopComparing}
            title={words.time.stopComparing}
          >
            <Icon name="cross" size={13} />
          </button>
        </header>
        <ul className="differences">
          {differences === null || differences.length === 0 ? <li>{words.time.same}</li> : null}
          {(differences ?? []).slice(0, MOST_DIFFERENCES).map((one) => (
            <li key={JSON.stringify([one.type, 'key' in one ? one.key : 'host' in one ? one.host : ''])}>
              {differenceText(servers, words, one)}
            </li>
          ))}
        </ul>
      </div>
      <div className="other-stage" inert>
        <PageContext value={context}>
          <PortsContext value={null}>
            <Stage />
          </PortsContext>
        </PageContext>
      </div>
    </section>
  );
}

function mirrored(state: PlaygroundState): PlaygroundState {
  return state.compared === null ? state : { ...state, view: state.compared.view };
}
