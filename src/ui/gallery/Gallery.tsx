import { useEffect, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { changeLook, type Preferences } from '../../app/store/playground-store.ts';
import { createFrameLoop, type FrameLoop } from '../app/frame-loop.ts';
import { loadParts } from '../app/parts.ts';
import { InWords, nothingPainted, PageContext } from '../app/playground-context.tsx';
import { StageDefs } from '../stage/StageDefs.tsx';
import { EXHIBITS, type Exhibit } from './exhibits.tsx';

const THEMES = ['dark', 'light'] as const;
const LANGUAGES = ['en', 'ko'] as const;
const NOT_PAINTED = nothingPainted();

/** Shows each component in each state, theme and language. `only` names one exhibit, alone, for a picture of it. */
export async function mountGallery(container: HTMLElement, only: string | null): Promise<void> {
  await loadParts();
  const chosen = EXHIBITS.filter((exhibit) => only === null || only === '' || exhibit.name === only);
  document.body.classList.add('gallery-page');
  createRoot(container).render(<Gallery exhibits={chosen} />);
}

function Gallery({ exhibits }: { readonly exhibits: readonly Exhibit[] }) {
  return (
    <main className="gallery">
      <StageDefs />
      <h1>Highwater</h1>
      {exhibits.map((exhibit) => (
        <section key={exhibit.name} id={exhibit.name}>
          <h2>
            <a href={`?gallery=${exhibit.name}`}>{exhibit.name}</a>
          </h2>
          <div className="gallery-row">
            {THEMES.flatMap((theme) =>
              LANGUAGES.map((language) => (
                <Frame key={`${theme} ${language}`} exhibit={exhibit} preferences={{ theme, language }} />
              )),
            )}
          </div>
        </section>
      ))}
    </main>
  );
}

interface Shown {
  readonly playground: Playground;
  readonly frames: FrameLoop;
}

/** Time stands still in it, so that a picture of it can be compared. */
function Frame({ exhibit, preferences }: { readonly exhibit: Exhibit; readonly preferences: Preferences }) {
  const { theme, language } = preferences;
  const { scene, look, prepare } = exhibit;
  const [shown, setShown] = useState<Shown | null>(null);
  useEffect(() => {
    const playground = startPlayground(fixtureSession(scene, { nowMs: () => 0, everyFrame: () => () => undefined }), {
      theme,
      language,
    });
    if (look !== undefined) changeLook(playground.store, look);
    prepare?.(playground);
    const frames = createFrameLoop({
      nowUs: () => playground.session.presentUs(),
      playing: () => false,
      request: (callback) => requestAnimationFrame(callback),
      cancel: (handle) => cancelAnimationFrame(handle),
    });
    setShown({ playground, frames });
    return () => {
      frames.stop();
      playground.close();
    };
  }, [scene, look, prepare, theme, language]);
  // Some parts take the focus or scroll into sight as they open; the gallery is read from its top.
  useEffect(() => {
    if (shown !== null) window.scrollTo(0, 0);
  }, [shown]);
  return (
    <div
      className="gallery-frame"
      tabIndex={0}
      data-theme={theme}
      lang={language}
      data-exhibit={`${exhibit.name}-${theme}-${language}`}
      style={{ width: exhibit.width, height: exhibit.height }}
    >
      {shown === null ? null : (
        <PageContext value={{ ...shown, memoryOnlySinceUs: null, packets: NOT_PAINTED }}>
          <InWords>{exhibit.content}</InWords>
        </PageContext>
      )}
    </div>
  );
}
