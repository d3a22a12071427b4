import { useState } from 'react';
import type { Dictionary } from '../i18n/en.ts';
import { usePlayground, usePage, useStrings } from '../context/playground-context.tsx';
import type { RunStory, LinkVerification } from '../../runtime/api/session.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { Icon } from '../components/Icon.tsx';
import { commandText } from '../../scenario/links/write-command.ts';

/** Shows a link's title and note, any warning about its replay, and the scenario's caption for the displayed time. */
export function StoryBanner() {
  const story = usePlayground((state) => state.story);
  // A lesson's panel shows its captions.
  const isInLesson = usePlayground(({ uiState }) => uiState.revealed !== null && uiState.lesson !== null);
  // The story is null between runs, which resets what the user dismissed.
  return story === null ? null : <OpenStory story={isInLesson ? { ...story, captions: [] } : story} />;
}

function OpenStory({ story: { intro, captions } }: { readonly story: RunStory }) {
  const { session } = usePage().playground;
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const scenarioTitle = usePlayground(({ view, uiState }) =>
    uiState.draftStartUs === null ? view.run.title[language] : strings.lessons.ownCaption,
  );
  const verification = usePlayground((state) => state.linkVerification);
  const index = usePlayground(({ view }) =>
    captions.findLastIndex(({ atMs }) => Math.round(atMs * 1000) <= view.nowUs),
  );
  const caption = captions[index];
  const isAtKeyEvent = usePlayground(
    ({ view, phase }) =>
      caption?.pauses === true && phase === 'paused' && view.nowUs === Math.round(caption.atMs * 1000),
  );
  const pausedAt = useLinkPause();
  const [dismissed, setDismissed] = useState<{ readonly index: number } | null>(null);

  const note = intro?.note ?? '';
  const captionText = caption?.text[language] ?? '';
  const warnings = verification === null ? [] : warningsOf(verification, strings);
  // A key event brings a dismissed banner back, because it explains why playback paused.
  if (dismissed !== null && (!isAtKeyEvent || dismissed.index === index)) return null;
  if (intro === null && captionText === '' && warnings.length === 0 && pausedAt === null) return null;
  const branch = verification?.branch ?? null;
  return (
    <section
      className={captions.length > 0 ? `story with-captions${isAtKeyEvent ? ' at-key-event' : ''}` : 'story'}
      aria-label={strings.states.story}
    >
      <div className="story-text" role="status">
        <p>
          <b>{intro?.title || scenarioTitle}</b>
          {branch === null ? null : (
            <small>{strings.states.momentBranch(branch.name, clockText(branch.forkUs, 'seconds'))}</small>
          )}
          {pausedAt === null ? null : <small>{strings.states.pausedAt(pausedAt)}</small>}
          {isAtKeyEvent && pausedAt === null ? <small>{strings.states.keyEvent}</small> : null}
        </p>
        {note === '' ? null : (
          <p className="story-note" tabIndex={0}>
            {note}
          </p>
        )}
        {captionText === '' ? null : <p className="story-caption">{captionText}</p>}
        {warnings.map((warning) => (
          <p key={warning} className="story-warning">
            <Icon name="warning" size={14} />
            {warning}
          </p>
        ))}
      </div>
      {isAtKeyEvent ? (
        <button type="button" className="btn pri" onClick={() => session.play()}>
          {strings.states.continue}
        </button>
      ) : null}
      <button
        type="button"
        className="btn icon ghost small"
        onClick={() => setDismissed({ index })}
        aria-label={strings.states.dismiss}
      >
        <Icon name="cross" size={12} />
      </button>
    </section>
  );
}

/** Returns the time at which a shared link opened paused, or null once the run has left that state. */
function useLinkPause(): string | null {
  const isPaused = usePlayground((state) => state.phase === 'paused');
  const [hasMoved, setHasMoved] = useState(false);
  if (!isPaused && !hasMoved) setHasMoved(true);
  return usePlayground(({ linkVerification, story, view }) => {
    const isShared = linkVerification !== null && (linkVerification.expectedHash !== null || story?.intro !== null);
    return isShared && linkVerification.isRecording !== true && !hasMoved ? clockText(view.nowUs, 'seconds') : null;
  });
}

function warningsOf(
  { expectedHash, actualHash, otherEngine, skipped, isRecording }: LinkVerification,
  { states }: Dictionary,
): string[] {
  const warnings: string[] = [];
  const differs = expectedHash !== null && expectedHash !== actualHash;
  if (isRecording === true)
    return [
      ...(otherEngine ? [states.recordingOtherEngine] : []),
      ...(differs ? [states.recordingDiffers(expectedHash, actualHash)] : []),
    ];
  if (expectedHash === null && otherEngine) warnings.push(states.momentUnknown);
  if (differs) warnings.push(states.momentDiffers({ expectedHash, actualHash, otherEngine }));
  const [first] = skipped;
  if (first !== undefined)
    warnings.push(states.passedOver(skipped.length, commandText(first.command), clockText(first.atUs, 'tenths')));
  return warnings;
}
