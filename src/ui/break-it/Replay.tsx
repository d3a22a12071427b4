import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { pageAddress } from '../interactions/page-address.ts';
import { useBreakIt } from './use-break-it.ts';

const focus = (element: HTMLElement | null): void => element?.focus();

/** Plays a run in an embedded page, which leaves the lesson and its stored run as they are. */
export function Replay({ link }: { readonly link: string }) {
  const strings = usePanelStrings().breakIt;
  const { store } = useBreakIt();
  const { language, theme } = usePlayground((state) => state.preferences);
  return (
    <main className="break-it break-replay">
      <button ref={focus} type="button" className="btn" onClick={() => store.setState({ replayLink: null })}>
        <Icon name="chevronLeft" size={14} />
        {strings.backToResult}
      </button>
      <iframe
        title={strings.replay}
        src={`${pageAddress()}?embed=minimal&level=simple&lang=${language}&theme=${theme}${link}`}
      />
    </main>
  );
}
