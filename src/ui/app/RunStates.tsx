import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { isUpdateReady } from '../../offline/updates.ts';
import type { LinkError, SessionFailure } from '../../runtime/api/session.ts';
import { isAwaitingFirstView } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon, Logo } from '../components/Icon.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { sameChoice } from '../context/timing-choice.ts';
import { sendCommands } from '../menus/use-send.ts';
import { byteSize } from '../../projection/narration/format.ts';
import { DisconnectedBanner } from './ServedStatus.tsx';
import { setUiState } from '../../app/store/playground-store.ts';
import { copyText } from '../interactions/copy-text.ts';
import { useGuard } from '../components/use-guard.ts';
import { unreadableFile } from '../components/unreadable-file.ts';
import { UpdateOffer } from '../components/UpdateOffer.tsx';
import { SHORT_LINK_HEAD } from '../../lessons/short-link.ts';

export function Loading() {
  const strings = useStrings();
  const isEmpty = usePlayground(isAwaitingFirstView);
  if (!isEmpty)
    return (
      <p className="notice starting-notice" role="status">
        {strings.states.loading}
      </p>
    );
  return (
    <div className="overlay loading" role="status">
      <div className="overlay-card">
        <Logo />
        <h2>{strings.states.loading}</h2>
        <p>{strings.states.loadingHint}</p>
      </div>
    </div>
  );
}

/** Shows a failure with a link that reproduces it. */
export function Failed({ failure }: { readonly failure: SessionFailure }) {
  const { playground } = usePage();
  const strings = useStrings();
  const scenario = usePlayground((state) => state.view.run.scenario);
  const first = usePlayground((state) => state.status?.scenarios[0]?.name ?? '');
  const [copied, setCopied] = useState(false);
  const copy = (link: string): void => {
    void copyText(new URL(link, window.location.href).href).then(setCopied);
  };
  return (
    <div className="overlay" role="alert">
      <div className="overlay-card failed">
        <h2>
          <Icon name="warning" size={20} />
          {failure.kind === 'unreachable' ? strings.served.unreachable : strings.states.failedTitle}
        </h2>
        <p>{strings.states.failedKinds[failure.kind]}</p>
        {failure.kind === 'unreachable' ? null : (
          <>
            {' '}
            <dl className="pairs">
              <div>
                <dt>{strings.states.failedWhere}</dt>
                <dd className="mono">{failure.where}</dd>
              </div>
              <div>
                <dt>{strings.states.failedWhen}</dt>
                <dd className="mono">{clockText(failure.atUs, 'millis')}</dd>
              </div>
            </dl>
            <pre>{failure.message}</pre>
          </>
        )}
        <div className="actions">
          {failure.replayLink === null ? null : (
            <>
              <a className="btn pri" href={failure.replayLink}>
                <Icon name="play" size={13} />
                {strings.states.replay}
              </a>
              <button type="button" className="btn" onClick={() => copy(failure.replayLink ?? '')}>
                <Icon name={copied ? 'check' : 'share'} size={13} />
                {copied ? strings.header.shared : strings.states.copyLink}
              </button>
            </>
          )}
          {failure.kind === 'worker' && failure.replayLink === null ? (
            <button type="button" className="btn pri" onClick={() => window.location.reload()}>
              {strings.states.reload}
            </button>
          ) : null}
          {failure.kind === 'storage' ? (
            <button type="button" className="btn" onClick={() => playground.continueInMemory()}>
              {strings.states.inMemory}
            </button>
          ) : null}
          <button
            type="button"
            className="btn"
            onClick={() =>
              playground.openScenario(scenario === '' ? { name: first } : sameChoice(playground.store.getState()))
            }
          >
            {playground.session.can.manageRun ? strings.states.newRun : strings.served.attachAgain}
          </button>
        </div>
      </div>
    </div>
  );
}

/** Shows why the URL's link is invalid, on top of the fallback run. */
export function InvalidLink({ refusal: rejection }: { readonly refusal: LinkError }) {
  const { playground } = usePage();
  const strings = useStrings();
  const first = usePlayground((state) => state.status?.scenarios[0]?.name ?? '');
  return (
    <div className="overlay" role="alert">
      <div className="overlay-card failed">
        <h2>
          <Icon name="warning" size={20} />
          {strings.states.linkRefused}
        </h2>
        <p>
          {rejection.position === 0 ? null : `${strings.states.linkRefusedAt(rejection.position + 1)} `}
          {strings.states.runNotAffected}
        </p>
        <pre lang="en">{rejection.reason}</pre>
        <UpdateOffer />
        <div className="actions">
          {/* A short link names a file, whose download may have failed. The address still has that link. */}
          {window.location.hash.startsWith(SHORT_LINK_HEAD) ? (
            <button type="button" className="btn" onClick={() => window.location.reload()}>
              {strings.states.retry}
            </button>
          ) : null}
          <button type="button" className="btn pri" onClick={() => playground.dismissLink()}>
            {strings.states.runBehind}
          </button>
          <button type="button" className="btn" onClick={() => playground.openScenario({ name: first })}>
            {strings.states.newRun}
          </button>
        </div>
      </div>
    </div>
  );
}

/** Explains why the run is not persisted, and after a reload, what was lost. */
export function MemoryBanner() {
  const { memoryOnlySinceUs } = usePage();
  const strings = useStrings();
  const reason = usePlayground((state) => state.status?.storageReason ?? null);
  const lost = memoryOnlySinceUs === null ? null : clockText(memoryOnlySinceUs, 'millis');
  return (
    <>
      <DisconnectedBanner />
      <MemoryBudgetBanner />
      <UnreadableFileBanner />
      {lost === null ? null : <Banner>{strings.states.memoryLost(lost)}</Banner>}
      {reason === null ? null : (
        <Banner key={reason}>
          {reason === 'other-engine' ? (
            strings.runs.otherEngine
          ) : reason === 'past-limit' ? (
            strings.runs.pastLimit
          ) : (
            <>
              <b>{strings.states.memory}</b>: {strings.states.memoryReasons[reason]}
            </>
          )}
        </Banner>
      )}
    </>
  );
}

/** Says that the memory budget has paused the run, and offers ways to go on. */
function MemoryBudgetBanner() {
  const guard = useGuard();
  const { playground } = usePage();
  const { states, sharing } = useStrings();
  const bytes = usePlayground(({ phase, pausedAtBytes }) => (phase === 'paused' ? pausedAtBytes : null));
  if (bytes === null) return null;
  const stopProducers = (): void => {
    const { producers } = playground.store.getState().view;
    sendCommands(
      playground,
      producers.map(({ host }) => ({ type: 'alterProducer', client: host, workload: { recordsPerSecond: 0 } })),
    );
    playground.session.play();
  };
  return (
    <Banner key={bytes}>
      {states.memoryBudget(byteSize(bytes))}{' '}
      <button type="button" className="btn" {...guard('clients')} onClick={stopProducers}>
        {states.stopProducers}
      </button>{' '}
      <button type="button" className="btn" onClick={() => setUiState(playground.store, { dialog: 'share' })}>
        {sharing.title}
      </button>{' '}
      <button type="button" className="btn" onClick={() => setUiState(playground.store, { dialog: 'save' })}>
        {sharing.saveInstead}
      </button>
    </Banner>
  );
}

/** Offers the update after a file was rejected, because the notice about the file is brief and has no buttons. */
function UnreadableFileBanner() {
  const file = useStore(unreadableFile);
  const isReady = useStore(isUpdateReady);
  if (file === null || !isReady) return null;
  return (
    <Banner key={file.id}>
      <b className="mono">{file.name}</b>
      <UpdateOffer />
    </Banner>
  );
}

function Banner({ children }: { readonly children: ReactNode }) {
  const strings = useStrings();
  const [dismissed, setDismissed] = useState(false);
  if (dismissed) return null;
  return (
    <div className="banner" role="status">
      <Icon name="disk" size={15} />
      <span>{children}</span>
      <button
        type="button"
        className="btn icon ghost small"
        onClick={() => setDismissed(true)}
        aria-label={strings.states.dismiss}
      >
        <Icon name="cross" size={12} />
      </button>
    </div>
  );
}
