import { useEffect, useMemo, useState } from 'react';
import { createStore } from 'zustand/vanilla';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { PageContext, usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { PaletteHandlesContext, usePaletteHandle } from '../context/palette-handles.ts';
import { Icon } from '../components/Icon.tsx';
import { Stage } from '../stage/frame/Stage.tsx';
import { branchName, differenceText } from './branch-text.ts';

const MAX_DIFFERENCES = 8;

/** Shows the compared branch at the same virtual time, with a list of differences. */
export function ComparedBranch() {
  const isComparing = usePlayground((state) => state.compared !== null && state.time.comparedWith !== null);
  return isComparing ? <Comparison /> : null;
}

function Comparison() {
  const servers = usePlayground((state) => state.view.run.servers);
  const page = usePage();
  const strings = useStrings();
  const { session, store } = page.playground;

  const branch = usePlayground(({ time }) => time.branches.find((one) => one.id === time.comparedWith) ?? null);
  const open = usePlayground(({ time }) => time.branches.find((one) => one.id === time.openBranch) ?? null);
  const differences = usePlayground((state) => state.compared?.differences ?? null);
  /** If only one stage fits, the user switches between them. */
  const [showsCompared, setShowsCompared] = useState(false);
  const turn = (): void => setShowsCompared(!showsCompared);
  usePaletteHandle('otherFuture', { isOn: showsCompared, turn });
  /** A read-only copy of the store that holds the compared branch's view. */
  const mirror = useMemo(() => createStore<PlaygroundState>(() => withComparedView(store.getState())), [store]);
  useEffect(() => store.subscribe((state) => mirror.setState(withComparedView(state))), [store, mirror]);
  const context = useMemo(() => ({ ...page, playground: { ...page.playground, store: mirror } }), [page, mirror]);
  return (
    <section
      className={showsCompared ? 'other-future seen' : 'other-future'}
      aria-label={branch === null ? strings.time.compare : branchName(servers, strings, branch)}
    >
      <div className="other-heading">
        <header>
          <b className="here">{open === null ? '' : strings.time.hereIs(branchName(servers, strings, open))}</b>
          <b className="there">{branch === null ? '' : strings.time.thereIs(branchName(servers, strings, branch))}</b>
          <button type="button" className="btn switch" onClick={turn}>
            {showsCompared ? strings.time.seeThis : strings.time.seeOther}
          </button>
          <button
            type="button"
            className="btn icon ghost"
            onClick={() => session.compareWith(null)}
            aria-label={strings.time.stopComparing}
            title={strings.time.stopComparing}
          >
            <Icon name="cross" size={13} />
          </button>
        </header>
        <ul className="differences">
          {differences === null || differences.length === 0 ? <li>{strings.time.same}</li> : null}
          {(differences ?? []).slice(0, MAX_DIFFERENCES).map((one) => (
            <li key={JSON.stringify([one.type, 'key' in one ? one.key : 'host' in one ? one.host : ''])}>
              {differenceText(servers, strings, one)}
            </li>
          ))}
        </ul>
      </div>
      <div className="other-stage" inert>
        <PageContext value={context}>
          <PaletteHandlesContext value={null}>
            <Stage />
          </PaletteHandlesContext>
        </PageContext>
      </div>
    </section>
  );
}

function withComparedView(state: PlaygroundState): PlaygroundState {
  return state.compared === null ? state : { ...state, view: state.compared.view, focus: null };
}
