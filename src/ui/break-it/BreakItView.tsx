import { useEffect, useId, useRef } from 'react';
import '../theme/break-it.css';
import { usePage, usePlayground, useStrings, usePanelStrings } from '../context/playground-context.tsx';
import { useBreakIt, useBreakItState } from './use-break-it.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { IconButton } from '../components/IconButton.tsx';
import { SearchResult } from './SearchResult.tsx';
import type { Guarantee } from '../../engine/world/claim.ts';
import { FAULT_KINDS, faultsFor } from '../../simulation/fault-kinds.ts';
import { isRunning } from '../../app/break-it/run-search.ts';
import { SCHEDULE_COUNT, TABS } from '../../app/break-it/break-it.ts';
import { Replay } from './Replay.tsx';
import { DrillResult } from './DrillResult.tsx';
import { RadioSwitch } from '../components/RadioSwitch.tsx';
import { HelpLink } from '../components/HelpLink.tsx';

/** The view that searches for faults that violate a guarantee. It takes the place of the stage. */
export function BreakItView() {
  const { store } = usePage().playground;
  const { header, dialog } = useStrings();
  const strings = usePanelStrings().breakIt;
  const { enter, openTab } = useBreakIt();
  const tab = useBreakItState((state) => state.tab);
  const heading = useRef<HTMLHeadingElement>(null);
  const id = useId();
  const replayLink = useBreakItState((state) => state.replayLink);
  const close = (): void => setUiState(store, { dialog: null });
  useEffect(enter, [enter]);
  useEffect(() => {
    const opener = document.activeElement;
    heading.current?.focus();
    const onKeyDown = ({ key, defaultPrevented }: KeyboardEvent): void =>
      key === 'Escape' && !defaultPrevented ? setUiState(store, { dialog: null }) : undefined;
    window.addEventListener('keydown', onKeyDown);
    return () => {
      window.removeEventListener('keydown', onKeyDown);
      if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus();
    };
  }, [store]);
  if (replayLink !== null) return <Replay link={replayLink} />;
  return (
    <main className="break-it" aria-labelledby={id}>
      <div className="break-side">
        <header>
          <h2 ref={heading} id={id} tabIndex={-1}>
            {header.breakIt}
          </h2>
          <HelpLink page={tab === 'drill' ? 'check/drill' : 'check/search'} />
          <IconButton icon="cross" className="ghost" label={dialog.close} onPress={close} />
        </header>
        <RadioSwitch
          className="break-tabs"
          label={header.breakIt}
          names={TABS}
          texts={strings.tabs}
          chosen={tab}
          onChoose={openTab}
        />
        <p className="dim">{(tab === 'drill' ? strings.drill : strings).intro}</p>
        {tab === 'drill' ? null : <Options />}
        <SearchProgress />
      </div>
      {tab === 'drill' ? <DrillResult /> : <SearchResult />}
    </main>
  );
}

function Options() {
  const strings = usePanelStrings().breakIt;
  const { choose } = useBreakIt();
  const guarantee = useBreakItState((state) => state.guarantee);
  const faults = useBreakItState((state) => state.faults);
  const hasZones = usePlayground(({ view }) => view.zones.length > 0);
  return (
    <>
      <fieldset>
        <legend>{strings.guarantee}</legend>
        {(Object.keys(strings.guarantees) as Guarantee[]).map((one) => (
          <label key={one}>
            <input
              type="radio"
              name="guarantee"
              checked={one === guarantee}
              onChange={() => choose({ guarantee: one })}
            />
            {strings.guarantees[one]}
          </label>
        ))}
      </fieldset>
      <fieldset>
        <legend>{strings.faultsLabel}</legend>
        {faultsFor([guarantee], FAULT_KINDS)
          .filter((kind) => kind !== 'zone' || hasZones)
          .map((kind) => (
            <label key={kind}>
              <input
                type="checkbox"
                checked={faults.includes(kind)}
                onChange={() =>
                  choose({ faults: FAULT_KINDS.filter((one) => faults.includes(one) !== (one === kind)) })
                }
              />
              {strings.faults[kind]}
            </label>
          ))}
      </fieldset>
    </>
  );
}

/** Starts and cancels the search with one button, which therefore keeps the focus. */
function SearchProgress() {
  const isDrill = useBreakItState((state) => state.tab === 'drill');
  const common = usePanelStrings().breakIt;
  const strings = isDrill
    ? { ...common, ...common.drill, phases: { ...common.phases, ...common.drill.phases } }
    : common;
  const { dialog } = useStrings();
  const { start, cancel } = useBreakIt();
  const status = useBreakItState((state) => state.status);
  const hasZones = usePlayground(({ view }) => view.zones.length > 0);
  const hasFault = useBreakItState(
    (state) => isDrill || faultsFor([state.guarantee], state.faults).some((kind) => kind !== 'zone' || hasZones),
  );
  const hasCluster = useBreakItState((state) => state.scenario !== null);
  const total = isDrill ? status?.drill?.plan.failures.length : SCHEDULE_COUNT;
  const isBusy = status !== null && isRunning(status);
  const statusText = (): string => {
    if (status === null) return hasFault ? '' : strings.needsFault;
    return status.error === null ? strings.phases[status.phase] : strings.failed;
  };
  return (
    <div className="break-card break-progress">
      <header>
        <b role="status">{statusText()}</b>
        <button
          type="button"
          className={status === null ? 'btn pri' : 'btn'}
          disabled={!hasFault || !hasCluster}
          onClick={isBusy ? cancel : start}
        >
          {isBusy ? dialog.cancel : status === null ? strings.start : strings.again}
        </button>
      </header>
      {status === null || status.error !== null || total === undefined ? null : (
        <>
          <progress
            aria-label={strings.phases[status.phase]}
            max={total}
            value={isBusy && status.phase !== 'searching' ? undefined : status.triedCount}
          />
          <div className="break-counts">
            <p>
              <b>{strings.number(status.triedCount)}</b> {strings.tried(total)}
            </p>
            <p hidden={isDrill}>
              <b>{strings.number(Math.round(status.perSecond))}</b> {strings.perSecond}
            </p>
          </div>
          {status.failure === null ? null : <small>{strings.firstFailure(status.failure.seed)}</small>}
        </>
      )}
    </div>
  );
}
