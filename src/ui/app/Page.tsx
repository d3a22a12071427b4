import { useEffect, useState } from 'react';
import { openPanels } from '../../app/store/panels.ts';
import { Notices } from '../components/Notices.tsx';
import { useMedia } from '../interactions/use-media.ts';
import { Narrator } from '../narrator/Narrator.tsx';
import { LowerPanel } from '../panels/frame/LowerPanel.tsx';
import { useLowWindow } from '../panels/frame/use-docking.ts';
import { Inspector } from '../panels/frame/Inspector.tsx';
import { useShortcuts } from '../shortcuts/use-shortcuts.ts';
import { Stage } from '../stage/Stage.tsx';
import { StageDefs } from '../stage/StageDefs.tsx';
import { OtherFuture } from '../timeline/OtherFuture.tsx';
import { PastBar } from '../timeline/PastBar.tsx';
import { Timeline } from '../timeline/Timeline.tsx';
import { Transport } from '../timeline/Transport.tsx';
import { useDropFiles } from './drop-files.ts';
import { Header } from './Header.tsx';
import { LessonPanel } from '../lessons/parts.ts';
import { Dialogs, StageMenu } from './parts.ts';
import { PhonePage } from './PhonePage.tsx';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { PortsContext, type Ports } from '../context/ports.ts';
import { showPreferences } from './preferences.ts';
import { Failed, LinkRefused, Loading, MemoryBanner, MomentBanner } from './RunStates.tsx';

/** The media query for the phone layout. The style sheets use the same one. */
const PHONE = '(max-width: 899px), (max-height: 559px)';

/** Renders the page in its wide or phone layout. */
export function Page() {
  useShortcuts('whole');
  usePageAttributes();
  useDropFiles();
  const isPhone = useMedia(PHONE);
  const isLoading = usePlayground((state) => state.phase === 'loading');
  const failure = usePlayground((state) => state.failure);
  const linkRefusal = usePlayground((state) => state.linkRefusal);
  const hasDialog = usePlayground((state) => state.look.dialog !== null);
  const hasMenu = usePlayground((state) => state.look.menu !== null);
  const [ports] = useState<Ports>({});
  return (
    <PortsContext value={ports}>
      <StageDefs />
      {isPhone ? <PhonePage /> : <WidePage />}
      {isLoading && linkRefusal === null ? <Loading /> : null}
      {linkRefusal === null ? null : <LinkRefused refusal={linkRefusal} />}
      {failure === null ? null : <Failed failure={failure} />}
      {hasMenu ? <StageMenu /> : null}
      {hasDialog ? <Dialogs /> : null}
      <Notices />
    </PortsContext>
  );
}

function WidePage() {
  useLowWindow();
  const hasStage = usePlayground((state) => !openPanels(state.look).isFull);
  const hasFlow = usePlayground((state) => openPanels(state.look).lower === 'flow');
  const hasLesson = usePlayground((state) => state.look.lesson !== null);
  const hasLeft = usePlayground((state) => state.look.hasLeft);
  return (
    <div className={hasLeft ? 'app with-left' : 'app'}>
      <Header />
      <div className={hasFlow && !hasStage ? 'middle with-flow' : 'middle'}>
        {hasLesson ? <LessonPanel /> : null}
        <main className="main">
          <MemoryBanner />
          <MomentBanner />
          {hasStage ? (
            <div className="futures">
              <Stage />
              <OtherFuture />
              <PastBar />
            </div>
          ) : null}
          <LowerPanel />
          {hasStage ? null : <PastBar />}
        </main>
        <Inspector />
      </div>
      <footer className="foot">
        <Narrator />
        <div className="time">
          <Transport />
          <Timeline />
        </div>
      </footer>
    </div>
  );
}

/** Applies the theme, language and title to the document. */
export function usePageAttributes(): void {
  const { frames } = usePage();
  const preferences = usePlayground((state) => state.preferences);
  const title = usePlayground((state) => state.view.run.title[state.preferences.language]);
  useEffect(() => {
    showPreferences(preferences);
    document.title = title === '' ? 'Highwater' : `${title} · Highwater`;
    frames.wake();
  }, [frames, preferences, title]);
}
