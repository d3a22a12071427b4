import { waitForState } from '../../app/lessons/wait-for-state.ts';
import { openRunCopy } from '../../app/run-copy.ts';
import { currentPaceSegment, paceOf } from '../../app/store/auto-pace.ts';
import { setUiState, type PlaygroundState } from '../../app/store/playground-store.ts';
import { waitForInvariants } from '../../app/store/selectors.ts';
import { serviceClient } from '../../app/workers/service-client.ts';
import { playFor } from '../../projection/story/play-plan.ts';
import { openingTimeOf } from '../../scenario/built-in/opening-time.ts';
import { showLook } from '../../app/lessons/follow-look.ts';
import { scriptedLookAt } from '../../lessons/format/stage-look.ts';
import { WithCloseUpReports, WithLoadReports } from '../narrator/WithLevelReports.tsx';
import { ClusterStage, PartitionsStage } from '../stage/frame/levels.ts';
import * as shareParts from '../stage/partitions/lazy-share-parts.ts';
import { capture } from './capture.ts';
import type { GifWriter } from './gif-writer.ts';
import { GifScene } from './GifScene.tsx';
import { mountOffscreen } from './offscreen-view.tsx';
import { loadPageRules } from './page-rules.ts';
import { recordFrames, type FrameRenderer } from './record-frames.ts';
import type { GifSource } from './gif-source.ts';
import { scriptedMessageAt, type TimeRange } from './story.ts';
import { RetriedWorker } from '../../downloads/retried-worker.ts';

/** Each report repaints the dialog, which takes time from the export. */
const FRAMES_PER_REPORT = 5;

type GifRequest = GifSource & TimeRange & Pick<PlaygroundState, 'preferences' | 'uiState' | 'chosenSpeed'>;

interface GifControls {
  readonly signal: AbortSignal;
  readonly onProgress: (atUs: number, frame: HTMLCanvasElement) => void;
}

export interface ExportedGif {
  readonly file: Blob;
  readonly durationMs: number;
  /** The time at which the limit ended the GIF, or null if it is complete. */
  readonly cutAtUs: number | null;
}

/** Replays a range in a copy of the run, and draws it frame by frame. The page's own run is not involved. */
export async function exportGif(request: GifRequest, { signal, onProgress }: GifControls): Promise<ExportedGif> {
  const { run, view, captions, untilUs, preferences, uiState, chosenSpeed } = request;
  // A share group may first appear within the range, and no frame may lack it.
  const parts = [ClusterStage, PartitionsStage, WithCloseUpReports, WithLoadReports, ...Object.values(shareParts)];
  await Promise.all(parts.map((part) => part.load()));
  signal.throwIfAborted();
  // The copy opens just past the range, so that every frame is a seek into its history.
  const copy = openRunCopy({ ...run, momentUs: untilUs + 1 }, preferences);
  const { store, session } = copy;
  // A lesson's marks refer to a text that the GIF does not have.
  store.setState({
    chosenSpeed,
    uiState: {
      ...uiState,
      dialog: null,
      files: null,
      selected: null,
      marks: [],
      awaitsLearner: false,
      commandsRejected: null,
      whyForbidden: null,
    },
  });
  let stop: (reason: unknown) => void = () => undefined;
  const stopped = new Promise<never>((_, reject) => (stop = reject));
  signal.addEventListener('abort', () => stop(signal.reason));
  store.subscribe(({ failure }) => (failure === null ? undefined : stop(new Error(failure.message))));
  const scene = mountOffscreen(copy, <GifScene view={view} captions={captions} />, stop);
  const writer = serviceClient<GifWriter>(
    new RetriedWorker(() => new Worker(new URL('./gif-worker.ts', import.meta.url), { type: 'module', name: 'gif' })),
  );
  const canvas = document.createElement('canvas');
  const record = async (): Promise<ExportedGif> => {
    await waitForState(store, (state) => state.phase === 'paused' && waitForInvariants(state));
    // The narrator must not begin with the start of the cluster.
    store.setState({ linkVerification: null, arrivedUs: Math.min(request.fromUs, openingTimeOf(run.scenario)) });
    const rules = await loadPageRules();
    const changesLevel = scriptedLookAt(request.script, Infinity) !== undefined;
    const renderer: FrameRenderer<ImageData> = {
      seek: async (atUs) => {
        signal.throwIfAborted();
        session.seekTo(atUs);
        setUiState(store, { scriptedMessage: scriptedMessageAt(request.script, atUs) });
        if (changesLevel) showLook(store, scriptedLookAt(request.script, atUs) ?? request.firstLook);
        await scene.settle();
        if (session.presentUs() !== atUs) throw new Error(`expected the view at ${atUs} µs`);
        return scene.element.querySelector('.gif-narrator [role=status]')?.textContent ?? '';
      },
      draw: (text) => {
        scene.element.querySelector('.gif-text')?.replaceChildren(text);
        return capture(scene.element, rules, canvas);
      },
      isQuiet: () => {
        const state = store.getState();
        const isMoving = state.stageStory?.messages.some((one) => one.isLabelled && one.state === 'travelling');
        return currentPaceSegment(state) !== null && isMoving === false;
      },
      timeAfter: (playedMs) => {
        const [nowUs, pace] = [session.presentUs(), paceOf(store.getState())];
        // Auto's plan ends at the next command.
        const command = pace === null ? undefined : run.commands.find(({ atUs }) => atUs >= nowUs);
        return Math.min(
          Math.ceil(playFor(pace, chosenSpeed ?? 1, nowUs, playedMs * 1000)),
          (command?.atUs ?? Infinity) + 1,
        );
      },
    };
    let written = Promise.resolve();
    let durationMs = 0;
    let frameCount = 0;
    const reachedUs = await recordFrames(renderer, request, async (image, frameMs, atUs) => {
      // One frame is encoded while the next is drawn.
      await written;
      signal.throwIfAborted();
      written = writer.call('add', { image, durationMs: frameMs }).catch(stop);
      durationMs += frameMs;
      if (frameCount++ % FRAMES_PER_REPORT === 0) onProgress(atUs, canvas);
    });
    return {
      file: await writer.call('finish', undefined),
      durationMs,
      cutAtUs: reachedUs < untilUs ? reachedUs : null,
    };
  };
  try {
    return await Promise.race([stopped, record()]);
  } finally {
    writer.terminate();
    scene.close();
    copy.close();
  }
}
